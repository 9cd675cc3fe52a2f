"""Finds out what pods use: whom they connect to, and which Services their configuration names.

Only names of objects, and addresses of pods and Services, leave the server.
"""

from __future__ import annotations

import base64
import re
import time
from concurrent.futures import ThreadPoolExecutor
from functools import lru_cache, partial
from typing import Callable, Iterator
from urllib.parse import quote

from lib import hosts, kube, pages

SYSTEM = 'kube-system'
MAX_NODES = 12
MAX_LINKS = 2000
MAX_TEXT = 200_000

# Hubble reports packets, so it misses an idle pool, and its 4,095 flows may cover only seconds. The table of
# connections keeps an idle one for 8,000 s and a closed one for at least 10 s, and knows who opened it.
# Cilium 1.18 requires `global`, and 1.19 accepts it (cilium-dbg/cmd/bpf_ct_list.go).
LIST_CONNECTIONS = 'cilium-dbg bpf ct list global | cut -d " " -f 1-5'
OUTGOING = re.compile(r'^(?:TCP|UDP) OUT \[?(\S+?)\]?:\d+ -> \[?(\S+?)\]?:(\d+)', re.MULTILINE)


def _seconds_until(deadline: float) -> int:
    if deadline <= time.monotonic():
        raise kube.KubeError('there was no time left')
    return max(1, int(deadline - time.monotonic()))


def _namespace(resource: kube.Object) -> str:
    return str(resource['metadata']['namespace'])


def _owner(pod: kube.Object) -> str:
    return '{kind} {0}/{name}'.format(_namespace(pod), **kube.owner_of(pod))


def _addresses(pod: kube.Object) -> list[str]:
    """A pod that has ended still shows its address, which another may have by now."""
    status = pod.get('status', {})
    return [] if status.get('phase') == 'Failed' else [entry['ip'] for entry in status.get('podIPs', [])]


def _read_connections(deadline: float, agent: str) -> set[tuple[str, str, str]]:
    """The source, destination and port of what was opened on this agent's node. Raises KubeError."""
    if not agent:
        raise kube.KubeError('no pod of Cilium is ready')
    words = ['-n', SYSTEM, 'exec', agent, '-c', 'cilium-agent', '--', 'sh', '-c', LIST_CONNECTIONS]
    # An agent that hangs must leave time for the next namespaces.
    table = kube.kubectl(*words, seconds=max(1, int((deadline - time.monotonic()) * 0.75)))
    if ' -> ' not in table:
        raise kube.KubeError('Cilium listed no connections')
    return set(OUTGOING.findall(table))


def _references(spec: kube.Object) -> Iterator[tuple[str, str, dict[str, str]]]:
    """The kind and name of each ConfigMap and Secret, and the keys that a pod takes, with their new names."""
    containers = spec.get('initContainers', []) + spec['containers']
    volumes = spec.get('volumes', [])
    sources = volumes + [
        part for volume in volumes for part in volume.get('projected', {}).get('sources') or []
    ]
    sources += [
        entry for container in containers for key in ('env', 'envFrom') for entry in container.get(key, [])
    ]
    for source in sources:
        for field, target in source.get('valueFrom', source).items():
            kind = re.match('configMap|secret', field)
            if kind:
                keys = {item['key']: item['path'] for item in target.get('items', [])}
                if 'key' in target:
                    keys[target['key']] = source['name']
                yield kind[0].lower() + 's', target.get('name') or target.get('secretName', ''), keys


def _configuration(pod: kube.Object, fetch: Callable[[str], kube.Object]) -> Iterator[str]:
    """Its commands, and its variables and files as NAME=VALUE. Raises KubeError."""
    spec = pod['spec']
    for container in spec.get('initContainers', []) + spec['containers']:
        yield from (text for _, text in hosts.texts_of(container))
    for plural, name, keys in _references(spec):
        if name not in ('', 'kube-root-ca.crt'):
            data = fetch(f'namespaces/{_namespace(pod)}/{plural}/{quote(name, safe="")}').get('data') or {}
            for key in data.keys() & (keys or data):
                value = base64.b64decode(data[key]).decode('latin-1') if plural == 'secrets' else data[key]
                yield f'{keys.get(key, key)}={value}'


def _resolve(host: str, namespace: str, services: dict[str, kube.Object]) -> str:
    """The Service of NAME, NAME.NAMESPACE or a pod's name before those, as NAMESPACE/NAME; or empty."""
    labels = re.sub(r'\.svc(\..*)?$|\.$', '', host).split('.')
    for *pod, name, space in (['', *labels], ['', *labels, namespace]):
        service = services.get(f'{space}/{name}')
        # Only a headless Service has names for its pods.
        if service and len(pod) <= 1 + (service['spec'].get('clusterIP') == 'None'):
            return f'{space}/{name}'
    return ''


def _named_services(text: str, namespace: str, services: dict[str, kube.Object]) -> Iterator[str]:
    for host in hosts.find(text[:MAX_TEXT].lower()):
        path = _resolve(host.name, namespace, services)
        spec = services[path]['spec'] if path else {}
        # postgres:16 is an image.
        if path and (
            host.place != 'port' or any(one['port'] == host.port for one in spec.get('ports') or [])
        ):
            yield _resolve(spec.get('externalName', ''), '', services) or path


def read_links(namespaces: list[str], seconds: int) -> kube.Object:
    """What the pods of these namespaces use, and those of the namespaces that this leads to.

    Without namespaces it reads all but kube-system. src/features/diagnosis/dependencies.ts has the fields.
    Raises KubeError if pods or Services can't be listed. Other faults are part of the result.
    """
    deadline = time.monotonic() + seconds
    limit = partial(_seconds_until, deadline)
    fetch = lru_cache(64)(lambda path: pages.get(f'/api/v1/{path}', limit, missing_ok=True))
    everyone = [
        pod for pod in pages.each('/api/v1/pods', limit) if pod.get('status', {}).get('phase') != 'Succeeded'
    ]
    pods = [pod for pod in everyone if _namespace(pod) != SYSTEM]
    services = {
        f'{_namespace(item)}/{item["metadata"]["name"]}': item
        for item in pages.each('/api/v1/services', limit)
    }
    agents = {
        pod['spec']['nodeName']: pod['metadata']['name']
        for pod in everyone
        if _owner(pod) == f'DaemonSet {SYSTEM}/cilium' and kube.is_ready(pod)
    }
    # The connections of a pod in the host's network can't be told from those of its node.
    clients = {ip: pod for pod in pods if not pod['spec'].get('hostNetwork') for ip in _addresses(pod)}
    targets = {ip: _namespace(pod) for pod in pods for ip in _addresses(pod)}
    targets.update({item['spec'].get('clusterIP'): _namespace(item) for item in services.values()})

    connections: set[tuple[str, str, int]] = set()
    mentions: set[tuple[str, str]] = set()
    # For each node that was asked, why it has not answered.
    asked: dict[str, str] = {}
    faults: set[str] = set()

    def observe(node: str) -> None:
        try:
            for source, ip, port in _read_connections(deadline, agents.get(node, '')):
                if source in clients and ip in targets:
                    connections.add((_owner(clients[source]), ip, int(port)))
            asked[node] = ''
        except kube.KubeError as error:
            asked[node] = str(error)

    def search(pod: kube.Object) -> None:
        try:
            for text in _configuration(pod, fetch):
                mentions.update(
                    (_owner(pod), path) for path in _named_services(text, _namespace(pod), services)
                )
        except kube.KubeError as error:
            faults.add(str(error))

    done: set[str] = set()
    wanted = set(namespaces or map(_namespace, pods))
    while wanted:
        current = [pod for pod in pods if _namespace(pod) in wanted]
        owners = {_owner(pod): pod for pod in current}
        # With too many nodes, one for each owner comes first.
        nodes = dict.fromkeys(pod['spec'].get('nodeName') for pod in [*owners.values(), *current])
        unasked = [node for node in nodes if node and node not in asked]
        with ThreadPoolExecutor(MAX_NODES) as pool:
            results = pool.map(observe, unasked[: MAX_NODES - len(asked)])
            for pod in owners.values():
                search(pod)
            list(results)
        done |= wanted
        reached = {targets[ip] for owner, ip, _ in connections if owner in owners}
        wanted = (reached | {path.split('/')[0] for _, path in mentions}) - done

    if max(len(connections), len(mentions)) > MAX_LINKS:
        faults.add(f'only {MAX_LINKS} links were kept')
    return {
        'connections': [dict(zip(('owner', 'ip', 'port'), link)) for link in sorted(connections)[:MAX_LINKS]],
        'mentions': [dict(zip(('owner', 'service'), link)) for link in sorted(mentions)[:MAX_LINKS]],
        'nodes': [{'name': node, 'fault': fault} for node, fault in sorted(asked.items())],
        'fault': min(faults, default=''),
    }
