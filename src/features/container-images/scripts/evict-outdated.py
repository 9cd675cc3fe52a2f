"""Evicts the pods that run another build under a name in BUILDS, and waits WITHIN seconds until they are gone. Runs on a server.

BUILDS has the IDs of each full name. The answer has the pods that remain, and why.
"""

from __future__ import annotations

import json

from lib import eviction, kube, node, pages, wait

BUILDS: dict[str, list[str]] = json.loads(node.setting('BUILDS'))
MOST_NAMED = 10


def ids_of(image: str) -> list[str] | None:
    """Pods may leave out docker.io and library."""
    names = (image, 'docker.io/' + image, 'docker.io/library/' + image.replace('docker.io/', '', 1))
    return next((BUILDS[name] for name in names if name in BUILDS), None)


def find_outdated(pod: kube.Object) -> list[kube.Object]:
    """Its containers that have started from another build. A loaded image has no digest, so their imageID would be its ID."""
    if pod.get('status', {}).get('phase') in ('Succeeded', 'Failed'):
        return []
    started = {one['name']: one.get('imageID', '') for one in kube.container_statuses(pod)}
    containers = [*pod['spec'].get('initContainers', []), *pod['spec']['containers']]
    return [
        one
        for one in containers
        if started.get(one['name'])
        and started[one['name']] not in (ids_of(one['image']) or [started[one['name']]])
    ]


def evict(pod: kube.Object) -> str:
    """Returns why the pod is still there."""
    metadata = pod['metadata']
    if 'deletionTimestamp' in metadata:
        return 'terminating'
    if any(one.get('imagePullPolicy') == 'Always' for one in find_outdated(pod)):
        return 'pulls'
    if kube.owner_of(pod)['kind'] == 'Pod':
        return 'unmanaged'
    try:
        eviction.evict(pod)
    except kube.KubeError as error:
        if error.reason != 'TooManyRequests':
            raise
        return 'budget'
    evicted.add(metadata['uid'])
    return 'terminating'


def evict_all() -> list[dict[str, str]]:
    """A pod that was created meanwhile has the new build, whatever its imageID."""
    pods = [pod for pod in pages.each('/api/v1/pods', 20) if find_outdated(pod)]
    if not outdated:
        outdated.update(pod['metadata']['uid'] for pod in pods)
    return [
        {'pod': '{namespace}/{name}'.format(**pod['metadata']), 'reason': evict(pod)}
        for pod in pods
        if pod['metadata']['uid'] in outdated
    ]


def is_final(remaining: list[dict[str, str]]) -> bool:
    return all(one['reason'] in ('pulls', 'unmanaged') for one in remaining)


outdated: set[str] = set()
evicted: set[str] = set()
try:
    remaining = wait.poll(evict_all, is_final, 0.5)
except kube.KubeError as error:
    node.fail(f'the API does not answer: {error}')
node.answer({'evicted': len(evicted), 'remaining': remaining[:MOST_NAMED]})
