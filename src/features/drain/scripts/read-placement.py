"""Writes what decides where pods can run, as packed JSON, to the file that is its argument.

src/features/drain/placement.ts describes the fields. Runs on a server, and changes nothing in the cluster.
"""

from __future__ import annotations

import gzip
import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path

from lib import kube, node, pages

SUFFIXES = {
    **{name: 1000.0**power for power, name in enumerate(['n', 'u', 'm', '', 'k', *'MGTPE'], -3)},
    **{f'{name}i': 1024.0**power for power, name in enumerate('KMGTPE', 1)},
}
REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
STARTING = ('ContainerCreating', 'PodInitializing')


def objects_if_served(path: str) -> list[kube.Object]:
    return list(pages.each(path, missing_ok=True))


def name_of(metadata: kube.Object) -> str:
    return f'{metadata["namespace"]}/{metadata["name"]}'


def amounts(quantities: kube.Object | None) -> dict[str, float]:
    """Quantities such as 100m or 2Gi as numbers."""
    found = {}
    for resource, quantity in (quantities or {}).items():
        text = str(quantity)
        suffix = re.sub(r'^[-+.\d]+([eE][-+]?\d+)?', '', text)
        found[resource] = float(text[: len(text) - len(suffix)]) * SUFFIXES[suffix]
    return found


def requests_of(spec: kube.Object) -> dict[str, float]:
    """Containers and sidecars run together, and other init containers one at a time."""
    inits = spec.get('initContainers') or []
    total = {'pods': 1.0}
    for container in spec['containers'] + [one for one in inits if one.get('restartPolicy') == 'Always']:
        for resource, amount in amounts(container.get('resources', {}).get('requests')).items():
            total[resource] = total.get(resource, 0) + amount
    for part in [*inits, spec]:
        for resource, amount in amounts(part.get('resources', {}).get('requests')).items():
            total[resource] = max(total.get(resource, 0), amount)
    return total


def workload_of(metadata: kube.Object) -> str:
    owner = next((one for one in metadata.get('ownerReferences') or [] if one.get('controller')), None)
    kind, name = (owner['kind'], owner['name']) if owner else ('Pod', metadata['name'])
    # A Deployment names its ReplicaSets after itself and this label.
    suffix = '-' + (metadata.get('labels') or {}).get('pod-template-hash', '')
    if kind == 'ReplicaSet' and name.endswith(suffix):
        kind, name = 'Deployment', name[: -len(suffix)]
    return f'{kind} {metadata["namespace"]}/{name}'


def waiting_reason(container: kube.Object) -> str:
    """A container may show as terminated during its back-off."""
    state = container.get('state', {})
    if state.get('terminated', {}).get('exitCode') and container.get('restartCount'):
        return 'CrashLoopBackOff'
    return str(state.get('waiting', {}).get('reason', ''))


def failure_of(pod: kube.Object) -> str:
    """Why a pod does not start; empty if it runs or is starting."""
    scheduled = kube.condition(pod, 'PodScheduled')
    if scheduled.get('status') == 'False':
        return str(scheduled.get('message') or 'not scheduled')[:200]
    reasons = map(waiting_reason, kube.container_statuses(pod))
    return next((reason for reason in reasons if reason and reason not in STARTING), '')


def describe_pod(pod: kube.Object) -> kube.Object:
    metadata, spec = pod['metadata'], pod['spec']
    affinity = spec.get('affinity') or {}
    ports = [port for container in spec['containers'] for port in container.get('ports') or []]
    claims = [one.get('persistentVolumeClaim', {}).get('claimName') for one in spec.get('volumes') or []]
    is_static = 'kubernetes.io/config.mirror' in (metadata.get('annotations') or {})
    fields = {
        'workload': f'Node {name_of(metadata)}' if is_static else workload_of(metadata),
        'namespace': metadata['namespace'],
        'node': spec.get('nodeName'),
        'ready': kube.is_ready(pod),
        'failure': failure_of(pod),
        'ends': spec.get('restartPolicy', 'Always') != 'Always',
        'labels': metadata.get('labels'),
        'nodeSelector': spec.get('nodeSelector'),
        'nodeTerms': affinity.get('nodeAffinity', {}).get(REQUIRED, {}).get('nodeSelectorTerms'),
        'affinity': affinity.get('podAffinity', {}).get(REQUIRED),
        'antiAffinity': affinity.get('podAntiAffinity', {}).get(REQUIRED),
        'tolerations': spec.get('tolerations'),
        'hostPorts': [
            f'{one["hostPort"]}/{one.get("protocol", "TCP")}' for one in ports if one.get('hostPort')
        ],
        'claims': [f'{metadata["namespace"]}/{claim}' for claim in claims if claim],
        'requests': requests_of(spec),
    }
    return {key: value for key, value in fields.items() if value}


def describe_node(one: kube.Object) -> kube.Object:
    return {
        'name': one['metadata']['name'],
        'createdAt': one['metadata'].get('creationTimestamp', ''),
        'ready': kube.is_ready(one),
        'cordoned': bool(one.get('spec', {}).get('unschedulable')),
        'labels': one['metadata'].get('labels') or {},
        'taints': one.get('spec', {}).get('taints') or [],
        'allocatable': amounts(one.get('status', {}).get('allocatable')),
    }


def read_volumes() -> Iterator[kube.Object]:
    """The volumes that have data, and that only some nodes can use."""
    volumes = objects_if_served('/api/v1/persistentvolumes')
    # The claim of an ephemeral volume belongs to its pod, and is deleted with that.
    ephemeral = {
        name_of(claim['metadata'])
        for claim in (objects_if_served('/api/v1/persistentvolumeclaims') if volumes else [])
        if any(owner['kind'] == 'Pod' for owner in claim['metadata'].get('ownerReferences') or [])
    }
    for volume in volumes:
        spec, phase = volume['spec'], volume.get('status', {}).get('phase')
        terms = spec.get('nodeAffinity', {}).get('required', {}).get('nodeSelectorTerms')
        claim = name_of(spec['claimRef']) if phase == 'Bound' else ''
        is_retained = phase == 'Released' and spec.get('persistentVolumeReclaimPolicy') == 'Retain'
        if terms and (claim or is_retained) and claim not in ephemeral:
            yield {
                'name': volume['metadata']['name'],
                'createdAt': volume['metadata'].get('creationTimestamp', ''),
                'claim': claim,
                'path': (spec.get('local') or spec.get('hostPath') or {}).get('path', ''),
                'nodeTerms': terms,
            }


def read_pods() -> list[kube.Object]:
    pods = [
        describe_pod(pod)
        for pod in pages.each('/api/v1/pods')
        if 'deletionTimestamp' not in pod['metadata']
        and pod.get('status', {}).get('phase') not in ('Succeeded', 'Failed')
    ]
    # Equal pods next to each other pack into a few bytes each.
    return sorted(pods, key=lambda pod: (pod['workload'], pod.get('node', '')))


def read_replicas() -> dict[str, int]:
    replicas = {}
    for kind in ('Deployment', 'StatefulSet', 'DaemonSet'):
        for one in objects_if_served(f'/apis/apps/v1/{kind.lower()}s'):
            scheduled = one.get('status', {}).get('desiredNumberScheduled', 0)
            wanted = scheduled if kind == 'DaemonSet' else one['spec'].get('replicas', 1)
            replicas[f'{kind} {name_of(one["metadata"])}'] = wanted
    return replicas


def read_budgets() -> list[kube.Object]:
    return [
        {**one['spec'], 'name': one['metadata']['name'], 'namespace': one['metadata']['namespace']}
        for one in objects_if_served('/apis/policy/v1/poddisruptionbudgets')
    ]


def main() -> None:
    try:
        placement: kube.Object = {
            'nodes': [describe_node(one) for one in pages.each('/api/v1/nodes')],
            'volumes': list(read_volumes()),
        }
        if node.setting('WITH_PODS') == 'true':
            placement.update(pods=read_pods(), replicas=read_replicas(), budgets=read_budgets())
    except kube.KubeError as error:
        node.fail(str(error))
    Path(sys.argv[1]).write_bytes(gzip.compress(json.dumps(placement, separators=(',', ':')).encode()))


main()
