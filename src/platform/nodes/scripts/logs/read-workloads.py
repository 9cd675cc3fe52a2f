"""Writes a snapshot of the cluster's workloads, with the logs of LOGS_OF, as gzipped JSON to the file in its argument.

It judges nothing: src/decisions/workloads does. With TRAFFIC it also asks Hubble for dropped connections, and connects to the pods of Services.
"""

from __future__ import annotations

import gzip
import json
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, Callable, Iterator

from lib import kube, node, pages, snapshot, traffic

MAX_OBJECTS = 400
MAX_REPLICAS = 100
MAX_HUBBLE_NODES = 12
MAX_CONNECTIONS = 64
# PodSecurity names each rule with its containers in one message.
MAX_MESSAGE = 2000
MAX_LOGS = 60
MAX_READ = 20000000
MAX_LINES = int(node.setting('MAX_LINES'))
MAX_PACKED = int(node.setting('MAX_PACKED'))
NAMESPACES = node.setting('LOGS_OF').split()
DEADLINE = time.monotonic() + int(node.setting('WITHIN'))
SECRETS = [
    re.compile(pattern, re.ASCII if cased else re.ASCII | re.IGNORECASE)
    for pattern, cased in json.loads(node.setting('SECRETS'))
]
# These events show that a warning is over, or what it led to.
PROGRESS = ('SuccessfulCreate', 'Scheduled', 'Started', 'Killing', 'Completed')
ADMISSION = 'admissionregistration.k8s.io/v1'

# The list, the API's group and version, the kind, and how each object is reduced.
LISTS: list[tuple[str, str, str, Callable[..., Any]]] = [
    ('nodes', '', 'Node', snapshot.node),
    ('namespaces', '', 'Namespace', snapshot.namespace),
    ('services', '', 'Service', snapshot.service),
    ('claims', '', 'PersistentVolumeClaim', snapshot.claim),
    ('pinnedVolumes', '', 'PersistentVolume', snapshot.pinned_volume),
    ('ingresses', 'networking.k8s.io/v1', 'Ingress', snapshot.ingress),
    ('ingressClasses', 'networking.k8s.io/v1', 'IngressClass', lambda one: one['metadata']['name']),
    ('storageClasses', 'storage.k8s.io/v1', 'StorageClass', lambda one: one['metadata']['name']),
    ('policies', 'networking.k8s.io/v1', 'NetworkPolicy', snapshot.network_policy),
    *[
        (name, group, kind, partial(reduce, kind))
        for name, group, kinds, reduce in (
            ('owners', 'apps/v1', 'Deployment StatefulSet DaemonSet ReplicaSet', snapshot.owner),
            ('owners', 'batch/v1', 'Job', snapshot.owner),
            ('owners', '', 'ReplicationController', snapshot.owner),
            ('policies', 'cilium.io/v2', 'CiliumNetworkPolicy', snapshot.cilium_policies),
            ('policies', 'cilium.io/v2', 'CiliumClusterwideNetworkPolicy', snapshot.cilium_policies),
            ('webhooks', ADMISSION, 'ValidatingWebhookConfiguration', snapshot.webhooks),
            ('webhooks', ADMISSION, 'MutatingWebhookConfiguration', snapshot.webhooks),
            ('webhooks', 'apiregistration.k8s.io/v1', 'APIService', snapshot.webhooks),
        )
        for kind in kinds.split()
    ],
]

# Why a list is incomplete, by its name.
unread: dict[str, str] = {}
# The logs that LOGS_OF asks for, each after its place in the order.
asked: list[tuple[tuple[bool, ...], kube.Object]] = []


def redact(text: str) -> str:
    for secret in SECRETS:
        text = secret.sub(lambda match: ''.join(match.groups()) + '***', text)
    return text


def clean(value: Any) -> Any:
    """Each message on one line and without secrets. A long one loses its middle, because the cause comes last."""
    if isinstance(value, list):
        return [clean(one) for one in value]
    if not isinstance(value, dict):
        return value
    cleaned = {key: clean(one) for key, one in value.items() if one is not None}
    if cleaned.get('message'):
        text, half = ' '.join(redact(cleaned['message']).split()), MAX_MESSAGE // 2
        cleaned['message'] = f'{text[:half]} ... {text[-half:]}' if len(text) > MAX_MESSAGE else text
    return cleaned


def seconds_left(most: int = 8) -> int:
    """For one request. Raises KubeError after the deadline."""
    left = int(DEADLINE - time.monotonic())
    if left < 1:
        raise kube.KubeError('there was no time left')
    return min(left, most)


def each(name: str, path: str) -> Iterator[kube.Object]:
    try:
        yield from pages.items(path, seconds_left)
    except kube.KubeError as error:
        # The kind does not exist, as with another network plugin.
        if error.reason != 'NotFound':
            unread[name] = str(error)


def limited(name: str, found: list[Any]) -> list[Any]:
    if len(found) > MAX_OBJECTS:
        unread[name] = f'only {MAX_OBJECTS} of {len(found)} were read'
    return found[:MAX_OBJECTS]


def read_list(name: str, group: str, kind: str, reduce: Callable[..., Any]) -> list[Any]:
    plural = re.sub('ys$', 'ies', re.sub('ss$', 'ses', kind.lower() + 's'))
    found: list[Any] = []
    for resource in each(name, f'/apis/{group}/{plural}' if group else f'/api/v1/{plural}'):
        reduced = reduce(resource)
        if kind != 'ReplicaSet' or reduced['lacksPods']:
            found += reduced if isinstance(reduced, list) else [reduced]
    return sorted(found, key=lambda one: not one['faults']) if name == 'nodes' else found


def is_calm(pod: kube.Object) -> bool:
    return bool(pod['ready'] and not any(one['restarts'] for one in pod['containers']))


def ask_for_logs(resource: kube.Object) -> None:
    """A container that waits has no current log: kubectl would return the previous one again."""
    status, namespace = resource.get('status', {}), resource['metadata']['namespace']
    is_fine = kube.is_ready(resource) or status.get('phase') == 'Succeeded'
    # With *, RKE2's own pods must not use up the limit before the user's.
    order = (is_fine, namespace not in NAMESPACES, namespace == 'kube-system')
    for one in status.get('initContainerStatuses', []) + status.get('containerStatuses', []):
        for previous, state in ((True, one.get('lastState', {})), (False, one.get('state', {}))):
            if 'terminated' in state or 'running' in state:
                names = {
                    'namespace': namespace,
                    'pod': resource['metadata']['name'],
                    'container': one['name'],
                }
                asked.append((order, {**names, 'previous': previous}))


def read_pods() -> tuple[list[kube.Object], set[str]]:
    """One pod for all replicas in the same state, and the uids of the others. Raises KubeError."""
    groups: dict[str, kube.Object] = {}
    others = set()
    for resource in pages.items('/api/v1/pods', seconds_left):
        pod = snapshot.pod(resource)
        if '*' in NAMESPACES or pod['namespace'] in NAMESPACES:
            ask_for_logs(resource)
        states = [(one['state'], one['reason'], one['restarts'] > 0) for one in pod['containers']]
        same = [pod[key] for key in ('namespace', 'owner', 'labels', 'phase', 'ready', 'reason', 'claims')]
        first = groups.setdefault(json.dumps([same, states, pod['deletedAt']], sort_keys=True), pod)
        if first is not pod:
            others.add(pod['uid'])
            first['count'] += 1
            first['replicas'] += pod['replicas'][: MAX_REPLICAS - len(first['replicas'])]
    ordered = sorted(groups.values(), key=lambda pod: (pod['phase'] == 'Succeeded', is_calm(pod)))
    return limited('pods', ordered), others | {pod['uid'] for pod in ordered[MAX_OBJECTS:]}


def read_events(ignored: set[str]) -> list[kube.Object]:
    """The last event of each kind, for the objects that had a warning. The newest come first."""
    last: dict[tuple[str, ...], kube.Object] = {}
    for event in map(snapshot.event, each('events', '/api/v1/events')):
        # The kubelet repeats the reason of a failed pull as an event without details.
        is_echo = event['message'] in ('Error: ErrImagePull', 'Error: ImagePullBackOff')
        if (
            event['uid'] not in ignored
            and not is_echo
            and (event['isWarning'] or event['reason'] in PROGRESS)
        ):
            key = (event['uid'], event['reason'], event['message'].partition(' ')[0])
            last[key] = max(event, last.get(key, event), key=lambda one: one['lastAt'])
    warned = {event['uid'] for event in last.values() if event['isWarning']}
    kept = [event for event in last.values() if event['uid'] in warned]
    return limited('events', sorted(kept, key=lambda event: -event['lastAt']))


def read_failed_releases() -> list[str]:
    """The namespaces in which Helm has failed, or still waits."""
    selector = 'owner=helm,status in (failed,pending-install,pending-upgrade)'
    words = ['get', 'secrets', '-A', '-l', selector, '-o', 'jsonpath={.items[*].metadata.namespace}']
    try:
        return sorted(set(kube.kubectl(*words, seconds=seconds_left()).split()))
    except kube.KubeError as error:
        unread['failedReleases'] = str(error)
        return []


def read_drops(agent: str) -> list[kube.Object]:
    try:
        # Nothing waits for this request, and an exec is slow on busy cores.
        return traffic.read_drops(agent, seconds_left(most=16))
    except (kube.KubeError, ValueError) as error:
        unread['drops'] = str(error)
        return []


def choose_agents(pods: list[kube.Object]) -> list[str]:
    """Cilium's pods on the nodes of the user's pods. A policy drops a connection on the node of the pod that it selects."""
    used = {one['node'] for pod in pods if pod['namespace'] != 'kube-system' for one in pod['replicas']}
    cilium = [pod for pod in pods if pod['namespace'] == 'kube-system' and pod['owner']['name'] == 'cilium']
    agents = [one for pod in cilium if pod['ready'] for one in pod['replicas']]
    if len(used) > MAX_HUBBLE_NODES or not agents:
        unread['drops'] = (
            f'only {MAX_HUBBLE_NODES} nodes were asked' if agents else 'no pod of Cilium is ready'
        )
    return [one['name'] for one in sorted(agents, key=lambda one: one['node'] not in used)][:MAX_HUBBLE_NODES]


def read_log(log: kube.Object, longest: int) -> kube.Object:
    """The last lines, with at most `longest` characters."""
    words = ['-n', log['namespace'], 'logs', log['pod'], '-c', log['container'], f'--tail={MAX_LINES + 1}']
    # This limit cuts the end off, so it only protects the server from lines that never end.
    words += [f'--limit-bytes={MAX_READ}', *(['--previous'] if log['previous'] else [])]
    try:
        text = kube.kubectl(*words, seconds=seconds_left())
    except kube.KubeError as error:
        return {**log, 'text': '', 'cut': False, 'fault': redact(str(error))}
    # The kubelet's own words for a container that it has just replaced, with exit code 0.
    if text.startswith('unable to retrieve container logs for '):
        return {**log, 'text': '', 'cut': False, 'fault': 'the container has been deleted'}
    # A line that was cut is left out, because it could be the second half of a secret.
    end = text[-longest:].partition('\n')[2] if len(text) > longest else text
    end = ''.join(end.splitlines(keepends=True)[-MAX_LINES:])
    return {**log, 'text': redact(end), 'cut': end != text or len(text.encode()) >= MAX_READ}


def pack(report: kube.Object) -> bytes:
    """Shortens the longest logs until the report fits."""
    longest = MAX_PACKED * 10
    while True:
        for log in report['logs']:
            if len(log['text']) > longest:
                log.update(text=log['text'][-longest:], cut=True)
        packed = gzip.compress(json.dumps(report).encode(), 6)
        if len(packed) <= MAX_PACKED or longest == 1 or not report['logs']:
            return packed
        longest //= 2


def main() -> None:
    try:
        pods, others = read_pods()
    except kube.KubeError as error:
        node.fail(str(error))
    has_traffic = bool(node.setting('TRAFFIC'))
    found: kube.Object = {'now': int(time.time()), 'pods': pods}
    logs = [log for _, log in sorted(asked, key=lambda pair: pair[0])]
    # Searching for secrets takes about a second for each megabyte, and more text would not fit anyway.
    longest = MAX_PACKED * 10 // max(1, len(logs[:MAX_LOGS]))
    with ThreadPoolExecutor(4) as pool, ThreadPoolExecutor(MAX_CONNECTIONS) as waiting:
        # Hubble forgets within minutes, so it is asked first.
        drops = waiting.map(read_drops, choose_agents(pods) if has_traffic else [])
        events = pool.submit(read_events, others | {pod['uid'] for pod in pods if is_calm(pod)})
        releases = pool.submit(read_failed_releases)
        for (name, *_), items in zip(LISTS, pool.map(lambda one: read_list(*one), LISTS)):
            found[name] = limited(name, found.get(name, []) + items)
        services = [one for one in found['services'] if has_traffic and one['namespace'] != 'kube-system']
        connections = waiting.map(traffic.connect, traffic.targets(services, pods)[:MAX_CONNECTIONS])
        texts = list(pool.map(lambda log: read_log(log, longest), logs[:MAX_LOGS]))
        found.update(events=events.result(), failedReleases=releases.result(), connections=list(connections))
        found['drops'] = [drop for of_node in drops for drop in of_node]
    found['unread'] = [{'what': what, 'message': message} for what, message in sorted(unread.items())]
    Path(sys.argv[1]).write_bytes(pack({**clean(found), 'logs': texts, 'omittedLogs': len(logs[MAX_LOGS:])}))


main()
