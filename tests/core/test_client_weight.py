"""What the client costs before its first request: the operator starts quickly and fits a small Pod."""

import json
import subprocess
import sys
from functools import cache
from typing import Any

import pytest

pytestmark = pytest.mark.alone

PROGRAM = """
import asyncio, json, pathlib, sys, tempfile, time
import magicstick.kube.client
from magicstick.kube.config import ClusterConfig

KUBECONFIG = '''
contexts: [{name: a, context: {cluster: a, user: a}}]
clusters: [{name: a, cluster: {server: "http://api.example.com"}}]
users: [{name: a, user: {token: t}}]
current-context: a
'''

async def load():
    with tempfile.NamedTemporaryFile("w") as file:
        file.write(KUBECONFIG)
        file.flush()
        return await (await ClusterConfig.load(pathlib.Path(file.name))).authorization()

assert asyncio.run(load()) == "Bearer t"
status = pathlib.Path("/proc/self/status")
rss_kib = [int(line.split()[1]) for line in status.read_text().splitlines() if "VmRSS" in line] \
    if status.exists() else [0]
print(json.dumps({"modules": list(sys.modules), "cpu_s": time.process_time(), "rss_mib": rss_kib[0] / 1024}))
"""


TRANSPORT = "import aiohttp, json, time; print(json.dumps({'cpu_s': time.process_time()}))"
TRANSPORT_TIMES = 1.8
ROUNDS = 15


def weight_of(program: str) -> Any:
    command = (sys.executable, "-W", "error", "-c", program)
    return json.loads(subprocess.run(command, check=True, capture_output=True, text=True).stdout)


@cache
def weights() -> list[dict[str, Any]]:
    """Of a few processes that loaded a kubeconfig each."""
    return [weight_of(PROGRAM) for _ in range(3)]


def test_the_generated_models_are_never_imported() -> None:
    modules = weights()[0]["modules"]
    assert "kubernetes_asyncio.config.kube_config" in modules
    assert [name for name in modules if name.startswith("kubernetes_asyncio.client.models.")] == []
    assert [name for name in modules if name.startswith("kubernetes_asyncio.client.api.")] == []


@pytest.mark.skipif(sys.platform != "linux", reason="resident memory is read from /proc")
def test_the_client_is_small() -> None:
    assert min(weight["rss_mib"] for weight in weights()) <= 45


def test_the_client_loads_quickly() -> None:
    """Processor time beside that of importing aiohttp alone, in turns, so that a slow machine changes nothing."""
    ours, transport = [], []
    for _ in range(ROUNDS):
        ours.append(weight_of(PROGRAM)["cpu_s"])
        transport.append(weight_of(TRANSPORT)["cpu_s"])
        if len(ours) > 2 and min(ours) <= TRANSPORT_TIMES * min(transport):
            return
    pytest.fail(f"{min(ours):.3f} s, where aiohttp takes {min(transport):.3f} s")


def test_the_library_that_was_imported_the_ordinary_way_is_left_alone() -> None:
    program = """
import kubernetes_asyncio.client as before
from magicstick.kube import library
assert library.enter() is before.Configuration
import kubernetes_asyncio.client as after
assert after is before and after.V1Pod
"""
    subprocess.run((sys.executable, "-c", program), check=True)
