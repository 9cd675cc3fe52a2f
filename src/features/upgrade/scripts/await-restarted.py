"""Waits on a server until the nodes NAMES run VERSION and are Ready, with their static pods."""

from __future__ import annotations

import json

from lib import kube, names, node, pages, pods, wait

NAMES = names.names_in(json.loads(node.setting('NAMES')))


def missing_of(found: kube.Object | None) -> str:
    if found is None:
        return 'is not registered'
    version: str = found['status']['nodeInfo']['kubeletVersion']
    if version != node.setting('VERSION'):
        return f'runs {version}'
    if not kube.is_ready(found):
        return f'is not Ready: {kube.condition(found, "Ready").get("message", "no report")[:200]}'
    return ''


def missing_nodes() -> list[str]:
    found = {one['metadata']['name']: one for one in pages.items('/api/v1/nodes', 8)}
    missing = {name: missing_of(found.get(name)) for name in NAMES}
    return [f'{name} {what}' for name, what in missing.items() if what]


def unready_static_pods() -> list[kube.Object]:
    return [
        pod
        for pod in pages.items('/api/v1/namespaces/kube-system/pods?labelSelector=tier%3Dcontrol-plane', 8)
        if pod['spec'].get('nodeName') in NAMES and not kube.is_ready(pod)
    ]


def missing_static_pods() -> list[str]:
    """RKE2 is ready even if a setting crashes the scheduler or a controller manager."""
    unready = unready_static_pods()
    return pods.troubles(unready) or [f'{pod["metadata"]["name"]} is not ready' for pod in unready]


# Right after a restart, the API may still show the former pods.
wait.answer_missing(
    lambda: missing_nodes() or missing_static_pods(),
    looks=2,
    find_failures=lambda: pods.failures(unready_static_pods()),
)
