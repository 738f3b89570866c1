"""Fixtures that every test may ask for."""

import gc
import os
import signal
import sys
import time
from collections.abc import Generator, Iterator
from pathlib import Path

import pytest
import structlog

from hack.devcluster import CONTROL_PLANE, AuditUnavailableError, DevCluster
from hack.devcluster.cluster import uses_existing_cluster
from hack.devcluster.existing import ExistingCluster
from tests.support import effort
from tests.support.open_routes import watched_to_its_end
from tests.support.world import definitions

ON_CLUSTERS = tuple(Path(__file__).parent / folder for folder in ("integration", "e2e"))
WITHOUT = tuple(Path(__file__).parent / folder for folder in ("unit", "manifests"))

effort.register()

# As the operator's own log: structlog's default renders each local value of each frame, which takes seconds.
structlog.configure(
    processors=[
        structlog.stdlib.add_log_level,
        structlog.dev.ConsoleRenderer(colors=False, exception_formatter=structlog.dev.plain_traceback),
    ]
)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--no-cluster", action="store_true", help="skip the tests that need a control plane")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Whatever asks for a cluster is marked so, which makes `-m "not cluster"` complete.

    Beside those that use the common clusters, these are all tests of the folders that exist for it, since
    some start a cluster of their own.
    """
    for item in items:
        names = set(getattr(item, "fixturenames", ()))
        if names & {"control_plane", "own_plane"} or any(
            item.path.is_relative_to(each) for each in ON_CLUSTERS
        ):
            item.add_marker(pytest.mark.cluster)
        if item.get_closest_marker("cluster") and any(item.path.is_relative_to(each) for each in WITHOUT):
            raise pytest.UsageError(f"{item.nodeid} needs a cluster; `make test` runs its folder without")
        if config.getoption("--no-cluster") and item.get_closest_marker("cluster"):
            item.add_marker(pytest.mark.skip(reason="--no-cluster"))
    items.sort(key=_lasts, reverse=True)


def _lasts(item: pytest.Item) -> float:
    """So that no processor waits in the end for a long file alone, and those that wait run beside those that work."""
    mark = item.get_closest_marker("lasts")
    return float(mark.args[0]) if mark else 0.0


BEGUN = time.monotonic()


def pytest_configure(config: pytest.Config) -> None:
    """Let what tests start be interruptible: a shell ignores SIGINT for what it starts in the background,
    and that is inherited.
    """
    if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:
        signal.signal(signal.SIGINT, signal.default_int_handler)


@pytest.hookimpl(trylast=True)
def pytest_unconfigure(config: pytest.Config) -> None:
    """Say what the run cost; where workers run the tests they have ended by now."""
    if not hasattr(config, "workerinput"):
        took_s, worked_s = time.monotonic() - BEGUN, sum(os.times()[:4])
        sys.stderr.write(f"{took_s:.0f} s, in which processors worked for {worked_s:.0f} s\n")


def pytest_collection_finish() -> None:
    """The tests stay until the end, so the garbage collector need not go through all of them again and again."""
    gc.collect()
    gc.freeze()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call() -> Generator[None, None, None]:
    """A test that reads the audit log is skipped on a cluster whose audit log is not ours."""
    try:
        return (yield)
    except AuditUnavailableError as unavailable:
        pytest.skip(str(unavailable))


pytest_runtest_setup = pytest_runtest_call  # its fixtures may read it as well


@pytest.fixture(scope="session")
def anyio_backend() -> str:
    """All of the project runs on asyncio."""
    return "asyncio"


@pytest.fixture(scope="session", autouse=True)
def routes_are_guarded() -> Iterator[None]:
    """Whatever else a test shows: no cluster may end in which a route led anywhere unguarded."""
    with watched_to_its_end():
        yield


@pytest.fixture(scope="session", autouse=True)
def existing_wanted() -> Iterator[bool]:
    """What USE_EXISTING_CLUSTER says. It is for `control_plane` alone: no command that a test runs sees it."""
    wanted = uses_existing_cluster()
    with pytest.MonkeyPatch.context() as patch:
        patch.delenv("USE_EXISTING_CLUSTER", raising=False)
        yield wanted


@pytest.fixture(scope="session")
def own_plane() -> Iterator[DevCluster]:
    """etcd and the API server with our kinds and Flux's: objects are validated, no controller acts on them."""
    with DevCluster.start(CONTROL_PLANE, definitions=definitions()) as cluster:
        yield cluster


@pytest.fixture(scope="session")
def control_plane(request: pytest.FixtureRequest, *, existing_wanted: bool) -> Iterator[DevCluster]:
    """`own_plane`, or the user's cluster: not for a test that changes or removes what it has not made."""
    if existing_wanted:
        with ExistingCluster() as existing:
            existing.apply(definitions())
            yield existing
    else:
        yield request.getfixturevalue("own_plane")
