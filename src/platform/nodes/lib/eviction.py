"""Evicts pods, as kubectl drain does."""

from __future__ import annotations

import json

from lib import kube


def evict(pod: kube.Object) -> None:
    """Does nothing if the pod is gone. Raises KubeError, with the reason TooManyRequests while a PodDisruptionBudget forbids it."""
    namespace, name = pod['metadata']['namespace'], pod['metadata']['name']
    eviction = {
        'apiVersion': 'policy/v1',
        'kind': 'Eviction',
        'metadata': {'namespace': namespace, 'name': name},
        'deleteOptions': {'preconditions': {'uid': pod['metadata']['uid']}},
    }
    path = f'/api/v1/namespaces/{namespace}/pods/{name}/eviction'
    try:
        kube.kubectl('create', '--raw', path, '-f', '-', stdin=json.dumps(eviction))
    except kube.KubeError as error:
        if error.reason not in ('NotFound', 'Conflict'):
            raise
