"""The current kubeconfig's cluster in place of one of ours."""

import base64
import json
import os
import secrets
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack
from datetime import datetime
from http import HTTPStatus
from pathlib import Path
from typing import NoReturn

from hack.devcluster.audit import AuditMark, AuditRecord
from hack.devcluster.build import Builder
from hack.devcluster.cluster import READY_TIMEOUT_S, DevCluster, Log, to_stderr
from hack.devcluster.components import Component
from hack.devcluster.errors import AuditUnavailableError, DevClusterError
from hack.devcluster.layout import write_private
from hack.devcluster.rest import ApiError, Object, Rest
from hack.devcluster.waiting import wait_until

OWN_GROUPS = frozenset({"appliance.magicstick.dev", "palena.ai"})
ACCOUNTS = "kube-system"
TOKEN_S = 24 * 3600


class ExistingCluster(DevCluster):
    """Bound to the cluster of the current kubeconfig, which somebody else runs (USE_EXISTING_CLUSTER=1).

    kubectl makes an administrator's service account there, which `stop` removes: so there is a token,
    however the user authenticates. `apply` leaves a foreign CRD that exists as it is. What only the owner
    of a cluster can do raises.
    """

    def __init__(self, log: Log = to_stderr, builder: Builder | None = None) -> None:
        """Raises DevClusterError where the kubeconfig leads to no cluster that may be administered."""
        self.kubeconfig = Path(os.environ.get("KUBECONFIG") or Path.home() / ".kube" / "config").expanduser()
        if os.pathsep in str(self.kubeconfig):
            raise DevClusterError("KUBECONFIG names several files; USE_EXISTING_CLUSTER takes one")
        if not self.kubeconfig.exists():
            raise DevClusterError(f"there is no kubeconfig {self.kubeconfig}; name one with KUBECONFIG")
        log(f"using the cluster of {self.kubeconfig}")
        self.builder = builder or Builder()
        self.components = ()
        with ExitStack() as stack:
            self.directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="magicstick-")))
            self._copy_context()
            self.admin_token = self._administrator(stack)
            self.rest = Rest(self.url, token=self.admin_token, ca_file=self.ca_file, user_agent="devcluster")
            stack.callback(self.rest.close)
            wait_until(self._admitted, f"{self.url} to admit our service account", READY_TIMEOUT_S)
            self._made = stack.pop_all()

    def stop(self) -> None:
        """Removes the service account; the cluster stays, with all else that was made in it."""
        self._made.close()

    def _copy_context(self) -> None:
        """So that a user who switches to another context does not take us along."""
        config = self.kubectl("config", "view", "--minify", "--flatten", "--output=json")
        cluster = json.loads(config)["clusters"][0]["cluster"]
        if "certificate-authority-data" not in cluster:
            raise DevClusterError(f"{self.kubeconfig} must name the certificate-authority of its cluster")
        self.url = cluster["server"]
        self.kubeconfig, self.ca_file = self.directory / "kubeconfig", self.directory / "ca.crt"
        write_private(self.kubeconfig, config)
        self.ca_file.write_bytes(base64.b64decode(cluster["certificate-authority-data"]))

    def _administrator(self, stack: ExitStack) -> str:
        """The token of an account that ends with the stack."""
        name, where = f"magicstick-devcluster-{secrets.token_hex(3)}", f"--namespace={ACCOUNTS}"
        self.kubectl("create", "serviceaccount", name, where)
        stack.callback(
            self.kubectl, "delete", "clusterrolebinding,serviceaccount", name, where, "--ignore-not-found"
        )
        whom = f"--serviceaccount={ACCOUNTS}:{name}"
        self.kubectl("create", "clusterrolebinding", name, "--clusterrole=cluster-admin", whom)
        return self.kubectl("create", "token", name, where, f"--duration={TOKEN_S}s").strip()

    def _admitted(self) -> bool:
        try:
            return bool(self.rest.get(f"/api/v1/namespaces/{ACCOUNTS}"))
        except ApiError:
            return False

    def _define(self, definition: Object) -> Object:
        if definition["spec"]["group"] not in OWN_GROUPS:
            try:
                return self.rest.get(self.rest.path_of(definition))
            except ApiError as error:
                if error.code != HTTPStatus.NOT_FOUND:
                    raise
        return super()._define(definition)

    @property
    def litellm_url(self) -> NoReturn:
        """Not played here."""
        raise self._not_ours("LiteLLM")

    def start_component(self, name: Component | str) -> NoReturn:
        """Not possible here."""
        raise self._not_ours(name)

    def stop_component(self, name: Component | str) -> NoReturn:
        """Not possible here."""
        raise self._not_ours(name)

    def kill_component(self, name: Component | str) -> NoReturn:
        """Not possible here."""
        raise self._not_ours(name)

    def wait_ready(self, timeout_s: float = READY_TIMEOUT_S) -> None:
        """As for our own."""
        wait_until(lambda: self.rest.get("/readyz"), "the API server to be ready", timeout_s)

    def alive(self) -> dict[Component, bool]:
        """Empty: nothing here is ours."""
        return {}

    def component_log(self, name: Component | str) -> NoReturn:
        """Not possible here."""
        raise self._not_ours(name)

    def audit(
        self, user_agent: str | None = None, since: AuditMark | datetime | None = None
    ) -> Iterator[AuditRecord]:
        """Not possible here."""
        del user_agent, since  # the signature is the base class's
        raise AuditUnavailableError("the audit log of an existing cluster cannot be read")

    def audit_mark(self) -> NoReturn:
        """Not possible here."""
        raise AuditUnavailableError("the audit log of an existing cluster cannot be read")

    @staticmethod
    def _not_ours(name: Component | str) -> DevClusterError:
        return DevClusterError(f"{name} belongs to an existing cluster (USE_EXISTING_CLUSTER is set)")
