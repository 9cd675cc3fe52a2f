"""Writes which pods are not ready and why, and the logs of the pods in LOGS_OF, as gzipped JSON to the file in its argument."""

from __future__ import annotations

import gzip
import json
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import quote

from lib import kube, node

MAX_PODS = 20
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


def one_line(text: str) -> str:
    return ' '.join(redact(text).split())[:400]


def seconds_left() -> int:
    """For one request. Raises KubeError after the deadline."""
    left = int(DEADLINE - time.monotonic())
    if left < 1:
        raise kube.KubeError('there was no time left')
    return min(left, 8)


def list_pods() -> list[kube.Object]:
    """In pages, and only those that are reported, so that a large cluster does not fill the server's memory."""
    pods: list[kube.Object] = []
    after = ''
    while True:
        page = kube.get('/api/v1/pods?limit=500' + (after and f'&continue={quote(after)}'), seconds_left())
        pods += [
            pod
            for pod in page.get('items') or []
            if is_unready(pod) or pod['metadata']['namespace'] in NAMESPACES
        ]
        after = page.get('metadata', {}).get('continue')
        if not after:
            return pods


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
        pods = list_pods()
    except kube.KubeError as error:
        node.fail(str(error))
    groups = group_unready(pods)
    asked = [pod for pod in pods if pod['metadata']['namespace'] in NAMESPACES]
    logs = [log for pod in sorted(asked, key=lambda pod: not is_unready(pod)) for log in logs_in(pod)]
    empty = [name for name in NAMESPACES if all(pod['metadata']['namespace'] != name for pod in asked)]
    # Searching for secrets takes about a second for each megabyte, and more text would not fit anyway.
    longest = MAX_PACKED * 10 // max(1, len(logs[:MAX_LOGS]))
    with ThreadPoolExecutor(4) as pool:
        report = {
            'unready': sum(len(group) for group in groups),
            'pods': list(pool.map(describe, groups[:MAX_PODS])),
            'missingNamespaces': [name for name in empty if is_missing(name)],
            'logs': list(pool.map(lambda log: read_log(log, longest), logs[:MAX_LOGS])),
            'omittedLogs': len(logs[MAX_LOGS:]),
        }
    Path(sys.argv[1]).write_bytes(pack(report))


main()
