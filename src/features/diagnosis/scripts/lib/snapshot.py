"""Reduces objects of the API to the fields of src/features/diagnosis/snapshot.ts. Values of variables and arguments never leave the server."""

from __future__ import annotations

import json
import re
from functools import partial
from typing import Any, Callable, Iterable, NamedTuple

from lib import hosts, kube

SECRET_NAME = re.compile('(PASS|SECRET|TOKEN|KEY)(?!.*_(URL|HOST|HOSTNAME|ADDR)$)', re.IGNORECASE)
SERVICE_NAME = re.compile(r'[a-z][a-z0-9-]*(\.[a-z0-9-]*|[a-z0-9.-]*\.svc[a-z0-9.-]*)?')
# The kinds that create pods, with their groups.
OWNERS = {
    **dict.fromkeys(('Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet'), 'apps/v1'),
    'Job': 'batch/v1',
    'ReplicationController': '',
}
# What the reduction of an object raises if that has an unexpected shape.
ODD_SHAPE = (LookupError, TypeError, AttributeError, ValueError)


def seconds(stamp: object) -> int:
    return int(kube.parse_time(stamp))


def within(most: int, items: Iterable[kube.Object]) -> list[kube.Object]:
    """The first items, up to so many bytes of JSON."""
    kept = []
    for item in items:
        most -= len(json.dumps(item))
        if most < 0:
            break
        kept.append(item)
    return kept


def target(item: kube.Object) -> tuple[str, ...]:
    """What a reduced event or status is about. Not every event has a uid."""
    return item['kind'], item['namespace'], item['name']


def condition(found: kube.Object) -> kube.Object:
    fields = {key: found.get(key) for key in ('type', 'status', 'reason', 'message')}
    return {
        **{key: str(value) if isinstance(value, (str, int)) else '' for key, value in fields.items()},
        'since': seconds(found.get('lastTransitionTime') or found.get('lastUpdateTime')),
    }


def named(resource: kube.Object) -> kube.Object:
    return {key: resource['metadata'].get(key, '') for key in ('namespace', 'name', 'uid')}


def node(resource: kube.Object) -> kube.Object:
    status, labels = resource.get('status', {}), resource['metadata'].get('labels', {})
    pressures = ('DiskPressure', 'MemoryPressure', 'PIDPressure')
    faults = [one for one in pressures if kube.condition(resource, one).get('status') == 'True']
    taints = resource.get('spec', {}).get('taints') or []
    return {
        'name': resource['metadata']['name'],
        'isServer': 'node-role.kubernetes.io/control-plane' in labels,
        'faults': faults if kube.is_ready(resource) else ['NotReady'],
        'message': '' if kube.is_ready(resource) else kube.condition(resource, 'Ready').get('message', ''),
        'taints': [one['key'] for one in taints if one['effect'] != 'PreferNoSchedule'],
        'allocatable': status.get('allocatable', {}),
    }


def namespace(resource: kube.Object) -> kube.Object:
    metadata = resource['metadata']
    created = seconds(metadata.get('creationTimestamp'))
    return {'name': metadata['name'], 'labels': metadata.get('labels', {}), 'createdAt': created}


def _hosts(container: kube.Object) -> list[str]:
    """Only what is surely a host, and may be a Service, leaves the server."""
    texts = [text[:4000] for name, text in hosts.texts_of(container) if not SECRET_NAME.search(name)]
    found = {one.name for text in texts for one in hosts.find(text) if one.place == 'certain' or one.port}
    return sorted(filter(SERVICE_NAME.fullmatch, found))[:10]


def end(terminated: kube.Object | None) -> kube.Object | None:
    return terminated and {
        'exitCode': terminated.get('exitCode', 0),
        'reason': terminated.get('reason', ''),
        'message': terminated.get('message', ''),
        'at': seconds(terminated.get('finishedAt')),
        'startedAt': seconds(terminated.get('startedAt')),
    }


def hide_messages(ends: Iterable[kube.Object | None]) -> None:
    """A termination message may be the end of the application's log, which is only read on request."""
    for ended in ends:
        if ended and ended['reason'] != 'StartError':
            ended['message'] = ''


def _container(spec: kube.Object, status: kube.Object, is_init: bool) -> kube.Object:
    state, resources = status.get('state', {}), spec.get('resources', {})
    return {
        'name': spec['name'],
        'isInit': is_init and spec.get('restartPolicy') != 'Always',
        'image': spec.get('image', ''),
        'ports': spec.get('ports', []),
        'requests': resources.get('requests', {}),
        'memoryLimit': resources.get('limits', {}).get('memory', ''),
        'hosts': _hosts(spec),
        'ready': bool(status.get('ready')),
        'state': next(iter(state), 'waiting'),
        'reason': state.get('waiting', {}).get('reason', ''),
        'message': state.get('waiting', {}).get('message', ''),
        'startedAt': seconds(state.get('running', {}).get('startedAt')),
        'restarts': status.get('restartCount', 0),
        'end': end(state.get('terminated') or status.get('lastState', {}).get('terminated')),
    }


def is_calm(reduced: kube.Object) -> bool:
    return bool(reduced['ready'] and not any(container['restarts'] for container in reduced['containers']))


def pod(resource: kube.Object) -> kube.Object:
    metadata, spec, status = resource['metadata'], resource['spec'], resource.get('status', {})
    statuses = {container['name']: container for container in kube.container_statuses(resource)}
    readiness = [gate['conditionType'] for gate in spec.get('readinessGates', [])]
    closed = [gate for gate in readiness if kube.condition(resource, gate).get('status') != 'True']
    scheduled = kube.condition(resource, 'PodScheduled')
    claims = [one.get('persistentVolumeClaim', {}).get('claimName') for one in spec.get('volumes', [])]
    return {
        **named(resource),
        'owner': kube.owner_of(resource),
        'labels': metadata.get('labels', {}),
        'createdAt': seconds(metadata.get('creationTimestamp')),
        'deletedAt': seconds(metadata.get('deletionTimestamp')),
        'phase': status.get('phase', 'Pending'),
        'ready': kube.is_ready(resource),
        'readyAt': seconds(kube.condition(resource, 'Ready').get('lastTransitionTime')),
        'reason': status.get('reason') or scheduled.get('reason', ''),
        'message': status.get('message') or scheduled.get('message', ''),
        'hostNetwork': bool(spec.get('hostNetwork')),
        'claims': [name for name in claims if name],
        'gates': [gate['name'] for gate in spec.get('schedulingGates', [])] + closed,
        'containers': [
            _container(one, statuses.get(one['name'], {}), key == 'initContainers')
            for key in ('initContainers', 'containers')
            for one in spec.get(key, [])
        ],
        'count': 1,
        'replicas': [
            {'name': metadata['name'], 'node': spec.get('nodeName', ''), 'ip': status.get('podIP', '')}
        ],
    }


def owner(kind: str, resource: kube.Object) -> kube.Object:
    spec, status = resource['spec'], resource.get('status', {})
    ends = [end for end in ('Complete', 'Failed') if kube.condition(resource, end).get('status') == 'True']
    wanted, has = {
        'DaemonSet': (status.get('desiredNumberScheduled', 0), status.get('currentNumberScheduled', 0)),
        'Job': (0 if ends else spec.get('parallelism', 1), status.get('active', 0)),
    }.get(kind, (spec.get('replicas', 1), status.get('replicas', 0)))
    rollout = {
        'available': status.get('availableReplicas', status.get('numberAvailable', 0)),
        # A ReplicaSet has only one template.
        'updated': has
        if kind.startswith('Replica')
        else status.get('updatedReplicas', status.get('updatedNumberScheduled', 0)),
    }
    strategy = spec.get('strategy') or spec.get('updateStrategy') or {}
    parents = resource['metadata'].get('ownerReferences') or []
    return {
        **named(resource),
        'kind': kind,
        'labels': spec.get('template', {}).get('metadata', {}).get('labels', {}),
        'wanted': wanted,
        'lacksPods': has < wanted,
        'isComplete': 'Complete' in ends,
        'createdAt': seconds(resource['metadata'].get('creationTimestamp')),
        'rollout': None if kind == 'Job' else rollout,
        'strategy': strategy.get('type', ''),
        'partition': strategy.get('rollingUpdate', {}).get('partition', 0),
        'isPaused': bool(spec.get('paused') or spec.get('suspend')),
        'parent': next((parent['name'] for parent in parents if parent['kind'] == 'CronJob'), ''),
        'conditions': [condition(found) for found in status.get('conditions') or []],
    }


def service(resource: kube.Object) -> kube.Object:
    spec = resource['spec']
    external = resource.get('status', {}).get('loadBalancer', {}).get('ingress') or []
    return {
        **named(resource),
        'type': spec.get('type', 'ClusterIP'),
        'selector': spec.get('selector') or {},
        'ports': spec.get('ports') or [],
        'clusterIp': spec.get('clusterIP', ''),
        'addresses': [one.get('ip') or one.get('hostname', '') for one in external],
        'className': spec.get('loadBalancerClass', ''),
        'isLocal': spec.get('externalTrafficPolicy') == 'Local',
    }


def ingress(resource: kube.Object) -> kube.Object:
    spec = resource['spec']
    annotated = resource['metadata'].get('annotations', {}).get('kubernetes.io/ingress.class', '')
    routes = [
        (rule.get('host', ''), path.get('path', ''), path['backend'].get('service'))
        for rule in spec.get('rules') or []
        for path in rule.get('http', {}).get('paths', [])
    ] + [('', '', spec.get('defaultBackend', {}).get('service'))]
    return {
        **named(resource),
        'className': spec.get('ingressClassName', annotated),
        'routes': [
            {'host': host, 'path': path, 'service': to['name'], 'port': next(iter(to['port'].values()))}
            for host, path, to in routes
            if to
        ],
    }


def claim(resource: kube.Object) -> kube.Object:
    spec, phase = resource['spec'], resource.get('status', {}).get('phase', 'Pending')
    volume, class_name = spec.get('volumeName', ''), spec.get('storageClassName', '')
    return {**named(resource), 'phase': phase, 'className': class_name, 'volume': volume}


def free_volume(resource: kube.Object) -> list[kube.Object]:
    spec, phase = resource['spec'], resource.get('status', {}).get('phase', 'Pending')
    reference = spec.get('claimRef')
    volume = {
        'name': resource['metadata']['name'],
        'phase': phase,
        'className': spec.get('storageClassName', ''),
        'claim': f'{reference.get("namespace", "")}/{reference.get("name", "")}' if reference else '',
    }
    return [] if phase == 'Bound' else [volume]


def pinned_volume(resource: kube.Object) -> list[str]:
    """Its name, if only one node can mount it."""
    terms = resource['spec'].get('nodeAffinity', {}).get('required', {}).get('nodeSelectorTerms', [])
    rules = [one for term in terms for one in term.get('matchExpressions', []) + term.get('matchFields', [])]
    keys = ('kubernetes.io/hostname', 'metadata.name')
    is_pinned = len(terms) == 1 and any(
        one['key'] in keys and len(one.get('values', [])) == 1 for one in rules
    )
    return [resource['metadata']['name']] if is_pinned else []


def webhooks(kind: str, resource: kube.Object) -> list[kube.Object]:
    """The Services without which the API server refuses requests."""
    if kind == 'APIService':
        is_down = kube.condition(resource, 'Available').get('status') == 'False'
        targets = [resource['spec'].get('service')] if is_down else []
    else:
        required = [one for one in resource.get('webhooks') or [] if one.get('failurePolicy') != 'Ignore']
        targets = [one['clientConfig'].get('service') for one in required]
    services = {(to['namespace'], to['name'], to.get('port', 443)) for to in targets if to}
    return [
        {
            'kind': kind,
            'name': resource['metadata']['name'],
            'namespace': space,
            'service': name,
            'port': port,
        }
        for space, name, port in sorted(services)
    ]


def network_policy(resource: kube.Object) -> kube.Object:
    spec = resource['spec']
    rules = {
        kind.lower(): [
            {'peers': rule.get('from') or rule.get('to') or [], 'ports': rule.get('ports') or []}
            for rule in spec.get(kind.lower()) or []
        ]
        for kind in spec.get('policyTypes', [])
    }
    return {**named(resource), 'kind': 'NetworkPolicy', 'selector': spec.get('podSelector', {}), **rules}


def cilium_policies(kind: str, resource: kube.Object) -> list[kube.Object]:
    """Without their rules: only Hubble says what they drop."""
    return [
        {
            **named(resource),
            'kind': kind,
            'selector': spec['endpointSelector'],
            **{way: [] for way in ('ingress', 'egress') if way in spec or f'{way}Deny' in spec},
        }
        for spec in [resource.get('spec') or {}, *(resource.get('specs') or [])]
        if 'endpointSelector' in spec
    ]


def event(resource: kube.Object) -> kube.Object:
    involved, series = resource.get('involvedObject', {}), resource.get('series') or {}
    first = resource.get('firstTimestamp') or resource.get('eventTime')
    first = first or resource.get('metadata', {}).get('creationTimestamp')
    return {
        **{key: involved.get(key, '') for key in ('kind', 'namespace', 'name', 'uid')},
        'isWarning': resource.get('type') == 'Warning',
        'reason': resource.get('reason', ''),
        'message': resource.get('message', ''),
        'count': series.get('count') or resource.get('count') or 1,
        'firstAt': seconds(first),
        'lastAt': seconds(series.get('lastObservedTime') or resource.get('lastTimestamp') or first),
    }


class Source(NamedTuple):
    """A list of the snapshot, and a kind that goes into it."""

    name: str
    kind: str
    path: str
    reduce: Callable[[kube.Object], Any]


def _source(name: str, group: str, kind: str, reduce: Callable[[kube.Object], Any]) -> Source:
    plural = re.sub('ys$', 'ies', re.sub('ss$', 'ses', kind.lower() + 's'))
    return Source(name, kind, f'/apis/{group}/{plural}' if group else f'/api/v1/{plural}', reduce)


SOURCES = [
    _source('nodes', '', 'Node', node),
    _source('namespaces', '', 'Namespace', namespace),
    _source('services', '', 'Service', service),
    _source('claims', '', 'PersistentVolumeClaim', claim),
    _source('freeVolumes', '', 'PersistentVolume', free_volume),
    _source('pinnedVolumes', '', 'PersistentVolume', pinned_volume),
    _source('ingresses', 'networking.k8s.io/v1', 'Ingress', ingress),
    _source('ingressClasses', 'networking.k8s.io/v1', 'IngressClass', lambda item: item['metadata']['name']),
    _source('storageClasses', 'storage.k8s.io/v1', 'StorageClass', lambda item: item['metadata']['name']),
    _source('policies', 'networking.k8s.io/v1', 'NetworkPolicy', network_policy),
    *(_source('owners', group, kind, partial(owner, kind)) for kind, group in OWNERS.items()),
    *(
        _source(name, group, kind, partial(reduce, kind))
        for name, group, kind, reduce in (
            ('policies', 'cilium.io/v2', 'CiliumNetworkPolicy', cilium_policies),
            ('policies', 'cilium.io/v2', 'CiliumClusterwideNetworkPolicy', cilium_policies),
            ('webhooks', 'admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', webhooks),
            ('webhooks', 'admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', webhooks),
            ('webhooks', 'apiregistration.k8s.io/v1', 'APIService', webhooks),
        )
    ),
]
