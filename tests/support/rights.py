"""The operator's own rights in a corner: what the manifests grant, with the corner's namespaces."""

import asyncio
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from functools import cache
from typing import Any

from hack.bare import BareClient
from tests.support.manifests import MANIFESTS, Object, objects
from tests.support.polling import until
from tests.support.world import World

ACCOUNT = "magicstick-operator"
GROUP = "rbac.authorization.k8s.io"
RBAC = f"/apis/{GROUP}/v1"
ALL_VERBS = ("get", "list", "watch", "create", "update", "patch", "delete")
READING = ("get", "list", "watch")


async def grant(world: World, *, appliance: bool = True, palena: bool = False) -> str:
    """Make the operator's account and grant what the manifests of these halves do; the account's token.

    Each is granted once, so that what a test took away stays away. Returns once the server acts on it.
    """
    if not world.token:
        account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": ACCOUNT}}
        await world.client.apply(f"/api/v1/namespaces/{world.namespace}/serviceaccounts/{ACCOUNT}", account)
        world.token = await asyncio.to_thread(world.cluster.service_account_token, world.namespace, ACCOUNT)
    places = {"": "", "ai-system": world.namespace, "flux-system": world.flux_namespace}
    for folder, wanted in (("rbac", appliance), ("palena", palena)):
        if wanted and folder not in world.granted:
            for namespace, rules in _shipped(folder).items():
                await _bind(world, folder, places[namespace], rules)
            world.granted.add(folder)
    return world.token


def user(world: World) -> str:
    """The operator's user name."""
    return f"system:serviceaccount:{world.namespace}:{ACCOUNT}"


async def grant_where_models_run(world: World, *, writing: bool = True) -> None:
    """Grant the account what the namespace of models brings along; without `writing`, what is read there."""
    rules = [rule for rule in _shipped("modules/basis")["ai"] if writing or "list" in rule["verbs"]]
    await _bind(world, "models", "ai", rules)
    await _until_may(world, _Resource("kubeai.org", "models", "ai"), "create", allowed=writing)


async def grant_at_the_gateway(world: World, namespace: str) -> None:
    """Grant the account what the namespace of the gateway brings along, in the one that stands for it."""
    await _bind(world, "gateway", namespace, _shipped("platform/first-run-setup")["identity-system"])


async def limit_kustomizations(world: World, verbs: Sequence[str]) -> None:
    """Allow these verbs on Kustomizations and no others; returns once the server acts on it."""
    await _limit(
        world, _Resource("kustomize.toolkit.fluxcd.io", "kustomizations", world.flux_namespace), verbs
    )


async def limit_nodes(world: World, verbs: Sequence[str]) -> None:
    """Allow these verbs on Nodes and no others; returns once the server acts on it."""
    await _limit(world, _Resource("", "nodes"), verbs)


@dataclass(frozen=True, slots=True)
class _Resource:
    """As an access review names it."""

    group: str
    resource: str
    namespace: str = ""
    name: str = ""


@cache
def _shipped(folder: str) -> dict[str, list[Object]]:
    """The rules that a folder of the manifests binds to the operator, by namespace ("" for everywhere)."""
    found = {
        (obj["kind"], obj["metadata"].get("namespace", ""), obj["metadata"]["name"]): obj
        for _, obj in objects(MANIFESTS / folder)
    }
    rules: dict[str, list[Object]] = {}
    for (_, namespace, _), obj in found.items():
        if _subject("ai-system") in obj.get("subjects", ()):
            kind, name = obj["roleRef"]["kind"], obj["roleRef"]["name"]
            role = found[kind, namespace if kind == "Role" else "", name]
            rules.setdefault(namespace, []).extend(role["rules"])
    return rules


def _subject(namespace: str) -> Object:
    return {"kind": "ServiceAccount", "name": ACCOUNT, "namespace": namespace}


async def _bind(world: World, purpose: str, namespace: str, rules: list[Object]) -> None:
    """All rules of a place as one role: that takes few requests, and one right in force shows that all are."""
    name = f"{world.namespace}-{purpose}"
    role, root = ("Role", f"{RBAC}/namespaces/{namespace}") if namespace else ("ClusterRole", RBAC)
    binding = {
        "roleRef": {"apiGroup": GROUP, "kind": role, "name": name},
        "subjects": [_subject(world.namespace)],
    }
    for kind, content in ((role, {"rules": rules}), (f"{role}Binding", binding)):
        body = {"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": {"name": name}, **content}
        await world.client.apply(f"{root}/{kind.lower()}s/{name}", body)
    # A write where there is one, since much may be read by a role of the whole cluster already.
    rule = next((each for each in rules if each["verbs"][-1] not in READING), rules[0])
    about = _Resource(
        rule["apiGroups"][0], rule["resources"][0], namespace, *rule.get("resourceNames", ())[:1]
    )
    await _until_may(world, about, rule["verbs"][-1])


async def _limit(world: World, about: _Resource, verbs: Sequence[str]) -> None:
    """Give the account these verbs on one resource; its other rules stay."""
    roles = f"namespaces/{about.namespace}/roles" if about.namespace else "clusterroles"
    role = f"{RBAC}/{roles}/{world.namespace}-rbac"
    kept = [
        rule for rule in (await world.client.get(role))["rules"] if about.resource not in rule["resources"]
    ]
    rule = {"apiGroups": [about.group], "resources": [about.resource], "verbs": [*verbs]}
    await world.client.merge(role, {"rules": [*kept, *([rule] if verbs else [])]})
    for verb in ALL_VERBS:
        await _until_may(world, about, verb, allowed=verb in verbs)


async def _until_may(world: World, about: _Resource, verb: str, *, allowed: bool = True) -> None:
    review = {"spec": {"user": user(world), "resourceAttributes": {**asdict(about), "verb": verb}}}

    async def in_force() -> bool:
        answer = await world.client.create("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
        return (b'"allowed":true' in answer) == allowed

    await until(f"the server acts on the right to {verb} {about}", in_force)


def with_namespaces(value: Any, places: dict[str, str]) -> Any:
    """A copy of an object that names these namespaces in place of those."""
    if isinstance(value, dict):
        return {
            name: places.get(each, each) if name == "namespace" else with_namespaces(each, places)
            for name, each in value.items()
        }
    return [with_namespaces(each, places) for each in value] if isinstance(value, list) else value


async def refused(world: World, token: str, path: str, body: Object) -> None:
    """Wait until the server refuses this apply of the operator's account (as a dry run)."""
    async with BareClient(world.cluster.url, world.cluster.ca_file, token) as account:

        async def in_force() -> bool:
            return not await _accepted(account, path, body)

        await until("the server acts on the policy", in_force)


async def _accepted(account: BareClient, path: str, body: Object) -> bool:
    query = "?fieldManager=probe&force=true&dryRun=All"
    try:
        await account.send("PATCH", path + query, body, content_type="application/apply-patch+yaml")
    except RuntimeError:
        return False
    return True
