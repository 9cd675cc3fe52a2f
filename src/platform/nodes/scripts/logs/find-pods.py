"""Writes which pods are not ready and why, other obstacles, and the logs of LOGS_OF, as gzipped JSON to the file in its argument."""

from __future__ import annotations

import gzip
import json
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lib import kube, node, obstacles, pages

MAX_PODS = 20
MAX_OBSTACLES = 20
# PodSecurity names each rule with its containers in one message.
MAX_MESSAGE = 2000
MAX_EVENTS = 5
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


def redact(text: str) -> str:
    for secret in SECRETS:
        text = secret.sub(lambda match: ''.join(match.groups()) + '***', text)
    return text


def one_line(text: str, longest: int = 400) -> str:
    return ' '.join(redact(text).split())[:longest]


def seconds_left() -> int:
    """For one request. Raises KubeError after the deadline."""
    left = int(DEADLINE - time.monotonic())
    if left < 1:
        raise kube.KubeError('there was no time left')
    return min(left, 8)


def list_pods() -> tuple[list[kube.Object], set[str]]:
    """The pods that are reported, and the uids of all."""
    pods, uids = [], set()
    for pod in pages.items('/api/v1/pods', seconds_left):
        uids.add(pod['metadata']['uid'])
        if is_unready(pod):
            pods.append(pod)
        elif is_asked(pod):
            # These may be all pods of a large cluster, so only what finds their logs is kept.
            names = {key: pod['metadata'][key] for key in ('namespace', 'name')}
            pods.append({'metadata': names, 'status': pod['status']})
    return pods, uids


def is_asked(pod: kube.Object) -> bool:
    return '*' in NAMESPACES or pod['metadata']['namespace'] in NAMESPACES


def log_order(pod: kube.Object) -> tuple[bool, bool, bool]:
    """With *, RKE2's own pods must not use up the limit before the user's."""
    namespace = pod['metadata']['namespace']
    return not is_unready(pod), namespace not in NAMESPACES, namespace == 'kube-system'


def is_unready(pod: kube.Object) -> bool:
    return pod.get('status', {}).get('phase') != 'Succeeded' and not kube.is_ready(pod)


def containers_of(pod: kube.Object) -> list[kube.Object]:
    status = pod.get('status', {})
    return [*status.get('initContainerStatuses', []), *status.get('containerStatuses', [])]


def container_trouble(container: kube.Object) -> tuple[str, str]:
    """Leaves out the termination message, which may be the end of the application's log."""
    state = container.get('state', {})
    waiting = state.get('waiting', {})
    end = state.get('terminated') or container.get('lastState', {}).get('terminated')
    reason = waiting.get('reason') or state.get('terminated', {}).get('reason') or 'Running'
    facts = ['its startup or readiness probe has not passed'] if reason == 'Running' else []
    if waiting.get('message') and reason != 'CrashLoopBackOff':
        facts.append(waiting['message'])
    if end:
        restarts = container.get('restartCount', 0)
        facts.append(f'last exit code {end.get("exitCode")} ({end.get("reason")}), restarts: {restarts}')
    return reason, f'container {container["name"]}: {"; ".join(facts)}' if facts else ''


def trouble_of(pod: kube.Object) -> tuple[str, str]:
    """A reason in one word, as kubectl shows it, and its details."""
    status = pod.get('status', {})
    scheduled = kube.condition(pod, 'PodScheduled')
    if pod['metadata'].get('deletionTimestamp'):
        return 'Terminating', ''
    if status.get('reason'):
        return status['reason'], status.get('message', '')
    if scheduled.get('status') == 'False':
        return scheduled.get('reason', 'Pending'), scheduled.get('message', '')
    troubles = [
        container_trouble(one)
        for one in containers_of(pod)
        if not one.get('ready') and one.get('state', {}).get('terminated', {}).get('exitCode') != 0
    ]
    # The others may only wait for the container that is broken.
    troubles.sort(key=lambda trouble: trouble[0] in ('Running', 'PodInitializing', 'ContainerCreating'))
    return (
        troubles[0]
        if troubles
        else (status.get('phase', 'Pending'), kube.condition(pod, 'Ready').get('message', ''))
    )


def events_of(pod: kube.Object) -> list[str]:
    """The last warnings, or without any the last events, the oldest first."""
    metadata = pod['metadata']
    path = f'/api/v1/namespaces/{metadata["namespace"]}/events?fieldSelector=involvedObject.uid%3D{metadata["uid"]}'
    try:
        events = kube.items(path, seconds_left())
    except kube.KubeError as error:
        return [one_line(f'the events could not be read: {error}')]
    events = [event for event in events if event.get('type') == 'Warning'] or events
    events.sort(key=lambda event: event.get('lastTimestamp') or event.get('eventTime') or '')
    return [one_line(f'{event.get("reason")}: {event.get("message", "")}') for event in events[-MAX_EVENTS:]]


def group_unready(pods: list[kube.Object]) -> list[list[kube.Object]]:
    """Replicas with the same trouble are one group, so that they don't hide other pods."""
    groups: dict[tuple[str, str], list[kube.Object]] = {}
    for pod in filter(is_unready, pods):
        owner = (pod['metadata'].get('ownerReferences') or [pod['metadata']])[0]
        groups.setdefault((owner['uid'], trouble_of(pod)[0]), []).append(pod)
    return sorted(groups.values(), key=lambda group: trouble_of(group[0])[0] == 'Terminating')


def requests_of(pod: kube.Object) -> str:
    """The scheduler says what is short, but not how much was asked for."""
    return ', '.join(
        f'{one["name"]} requests {resource}={amount}'
        for one in [*pod['spec'].get('initContainers', []), *pod['spec'].get('containers', [])]
        for resource, amount in one.get('resources', {}).get('requests', {}).items()
    )


def find_obstacles(pod_uids: set[str]) -> kube.Object:
    search = obstacles.Search(seconds_left)
    found = search.find(pod_uids)
    return {
        'obstacles': [
            {**one, 'message': one_line(one['message'], MAX_MESSAGE)} for one in found[:MAX_OBSTACLES]
        ],
        'omittedObstacles': len(found[MAX_OBSTACLES:]),
        'unread': [
            {'what': path.split('/')[-1], 'fault': one_line(fault)} for path, fault in search.unread.items()
        ],
    }


def describe(group: list[kube.Object]) -> kube.Object:
    pod = group[0]
    reason, detail = trouble_of(pod)
    return {
        'namespace': pod['metadata']['namespace'],
        'name': pod['metadata']['name'],
        'node': pod['spec'].get('nodeName', ''),
        'count': len(group),
        'reason': one_line(reason),
        'detail': one_line(detail),
        'requests': one_line(requests_of(pod)) if reason == 'Unschedulable' else '',
        'events': events_of(pod),
    }


def logs_in(pod: kube.Object) -> list[kube.Object]:
    """A container that waits has no current log: kubectl would return the previous one again."""
    return [
        {
            'namespace': pod['metadata']['namespace'],
            'pod': pod['metadata']['name'],
            'container': one['name'],
            'previous': previous,
        }
        for one in containers_of(pod)
        for previous, state in ((True, one.get('lastState', {})), (False, one.get('state', {})))
        if 'terminated' in state or 'running' in state
    ]


def read_log(log: kube.Object, longest: int) -> kube.Object:
    """The last lines, with at most `longest` characters."""
    words = ['-n', log['namespace'], 'logs', log['pod'], '-c', log['container'], f'--tail={MAX_LINES + 1}']
    # This limit cuts the end off, so it only protects the server from lines that never end.
    words += [f'--limit-bytes={MAX_READ}', *(['--previous'] if log['previous'] else [])]
    try:
        text = kube.kubectl(*words, seconds=seconds_left())
    except kube.KubeError as error:
        return {**log, 'text': '', 'cut': False, 'fault': one_line(str(error))}
    # A line that was cut is left out, because it could be the second half of a secret.
    end = text[-longest:].partition('\n')[2] if len(text) > longest else text
    end = ''.join(end.splitlines(keepends=True)[-MAX_LINES:])
    return {**log, 'text': redact(end), 'cut': end != text or len(text.encode()) >= MAX_READ}


def is_missing(namespace: str) -> bool:
    try:
        kube.get(f'/api/v1/namespaces/{namespace}', seconds_left())
    except kube.KubeError as error:
        return error.reason == 'NotFound'
    return False


def pack(report: kube.Object) -> bytes:
    """Shortens the longest logs until the report fits."""
    longest = MAX_PACKED * 10
    while True:
        for log in report['logs']:
            if len(log['text']) > longest:
                log.update(text=log['text'][-longest:], cut=True)
        packed = gzip.compress(json.dumps(report).encode(), 6)
        if len(packed) <= MAX_PACKED or longest == 1:
            return packed
        longest //= 2


def main() -> None:
    try:
        pods, uids = list_pods()
    except kube.KubeError as error:
        node.fail(str(error))
    groups = group_unready(pods)
    asked = [pod for pod in pods if is_asked(pod)]
    logs = [log for pod in sorted(asked, key=log_order) for log in logs_in(pod)]
    empty = [
        name
        for name in NAMESPACES
        if name != '*' and all(pod['metadata']['namespace'] != name for pod in asked)
    ]
    # Searching for secrets takes about a second for each megabyte, and more text would not fit anyway.
    longest = MAX_PACKED * 10 // max(1, len(logs[:MAX_LOGS]))
    with ThreadPoolExecutor(4) as pool:
        found = pool.submit(find_obstacles, uids)
        report = {
            'unready': sum(len(group) for group in groups),
            'pods': list(pool.map(describe, groups[:MAX_PODS])),
            'missingNamespaces': [name for name in empty if is_missing(name)],
            'logs': list(pool.map(lambda log: read_log(log, longest), logs[:MAX_LOGS])),
            'omittedLogs': len(logs[MAX_LOGS:]),
            **found.result(),
        }
    Path(sys.argv[1]).write_bytes(pack(report))


main()
