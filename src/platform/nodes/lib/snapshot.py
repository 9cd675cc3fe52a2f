"""Reduces objects of the API to the fields of src/decisions/workloads/snapshot.ts. Values of variables and arguments never leave the server."""

from __future__ import annotations

import calendar
import re
import time

from lib import kube

HOST = r'([a-z][a-z0-9-]*(?:\.[a-z0-9-]+)*)(?![\w./$(-]*[\w$(])'
# Where commands and variables name a host: in a URL, before a port, and after the usual programs and options.
HOSTS = [
    r'://(?:[^\s/]*@)?([a-z][a-z0-9.-]*)(?=[:/\s"\';]|$)',
    r'(?:^|[\s="\',])([a-z][a-z0-9.-]*):\d{2,5}(?![\w.@])',
    r'(?:\b(?:nc|ncat|nslookup|getent hosts)(?: +-\w+(?: +\d+)?)*| -h| --host)[ =]+["\']?' + HOST,
]


def seconds(stamp: str | None) -> int:
    """Since the epoch; 0 without a time."""
    return calendar.timegm(time.strptime(stamp[:19], '%Y-%m-%dT%H:%M:%S')) if stamp else 0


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
    texts = [' '.join(container.get('command', []) + container.get('args', []))]
    for variable in container.get('env', []):
        if not re.search('PASS|SECRET|TOKEN|KEY', variable['name'], re.I):
            is_host = re.search('_HOST(NAME)?$', variable['name'], re.I)
            texts.append(('://' if is_host else '') + variable.get('value', ''))
    found = {host for text in texts for pattern in HOSTS for host in re.findall(pattern, text[:4000])}
    # Others are no names of Services.
    return sorted(host for host in found if host.count('.') < 2 or '.svc' in host)[:10]


def _container(spec: kube.Object, status: kube.Object, is_init: bool) -> kube.Object:
    state, resources = status.get('state', {}), spec.get('resources', {})
    end = state.get('terminated') or status.get('lastState', {}).get('terminated')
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
        'restarts': status.get('restartCount', 0),
        'end': end
        and {
            'exitCode': end.get('exitCode', 0),
            'reason': end.get('reason', ''),
            # Otherwise it may be the end of the application's log, which is only read on request.
            'message': end.get('message', '') if end.get('reason') == 'StartError' else '',
            'at': seconds(end.get('finishedAt')),
        },
    }


def pod(resource: kube.Object) -> kube.Object:
    metadata, spec, status = resource['metadata'], resource['spec'], resource.get('status', {})
    listed = status.get('initContainerStatuses', []) + status.get('containerStatuses', [])
    statuses = {one['name']: one for one in listed}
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
        'reason': status.get('reason') or scheduled.get('reason', ''),
        'message': status.get('message') or scheduled.get('message', ''),
        'hostNetwork': bool(spec.get('hostNetwork')),
        'claims': [name for name in claims if name],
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
    return {
        **named(resource),
        'kind': kind,
        'labels': spec.get('template', {}).get('metadata', {}).get('labels', {}),
        'wanted': wanted,
        'lacksPods': has < wanted,
        'isComplete': 'Complete' in ends,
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
    target, series = resource.get('involvedObject', {}), resource.get('series') or {}
    first = resource.get('firstTimestamp') or resource.get('eventTime')
    return {
        **{key: target.get(key, '') for key in ('kind', 'namespace', 'name', 'uid')},
        'isWarning': resource.get('type') == 'Warning',
        'reason': resource.get('reason', ''),
        'message': resource.get('message', ''),
        'count': series.get('count') or resource.get('count') or 1,
        'firstAt': seconds(first),
        'lastAt': seconds(series.get('lastObservedTime') or resource.get('lastTimestamp') or first),
    }
