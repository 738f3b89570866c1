"""The guard's manifest agrees with its settings (spec: companions §2.3 to §2.5)."""

import pytest

from magicstick.access_guard.settings import GuardSettings
from tests.support.rendered import environment, find


@pytest.fixture(autouse=True)
def nothing_set(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in GuardSettings.model_fields:
        monkeypatch.delenv(name.upper(), raising=False)


def test_every_variable_of_the_manifest_is_a_setting_and_allowed(monkeypatch: pytest.MonkeyPatch) -> None:
    given = environment("modules/dashboard", "magicstick-access-guard")
    known = {name.upper() for name in GuardSettings.model_fields}
    assert set(given) - {"PYTHONDONTWRITEBYTECODE"} <= known
    for name, value in given.items():
        assert value is not None
        monkeypatch.setenv(name, value)
    loaded = GuardSettings.load()
    assert loaded.has_directory
    assert loaded.clients == {"magicstick-human-gateway-local", "magicstick-cli"}


def test_the_ports_of_the_manifest_are_those_that_are_served(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "kubernetes.example.local")
    pod = find("modules/dashboard", "Deployment", "magicstick-access-guard")["spec"]["template"]["spec"]
    (container,) = pod["containers"]
    ports = {port["name"]: f":{port['containerPort']}" for port in container["ports"]}
    loaded = GuardSettings.load(port=environment("modules/dashboard", "magicstick-access-guard")["PORT"])
    assert ports == {"http": loaded.guard_bind_address, "metrics": loaded.metrics_bind_address}
    assert container["args"] == ["access-guard"]
