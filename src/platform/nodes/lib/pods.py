"""Finds out why pods are not ready."""

from __future__ import annotations

import re
from contextlib import suppress

from lib import kube, pages, pulls

# Enough to reach the first line of a Go panic, which its stack trace follows.
LOG_LINES = 200


def panic_line(log: str) -> str:
    """The line in which a Go program says why it has panicked; empty if there is none."""
    lines = [line for line in log.splitlines() if line.startswith(('panic: ', 'fatal error: '))]
    return lines[-1] if lines else ''


def without_trace(log: str) -> list[str]:
    """The lines of a log, without empty lines and the trace of `set -x`."""
    return [line for line in log.splitlines() if line.strip() and not re.match(r'\++ ', line)]


def last_words(log: str) -> str:
    """The line of a log that says why a program ended, without its time and source location."""
    line = panic_line(log) or ['', *without_trace(log)][-1]
    return re.sub(r'\b(time|source)=("[^"]*"|\S+) ', '', line).strip()[:320]


def crash_reason(log: str) -> str:
    """As `last_words`, with all lines of an error of Helm or of a command line."""
    lines = without_trace(log)
    starts = [at for at, line in enumerate(lines) if line.startswith('Error: ')]
    is_error = starts and len(lines) - starts[-1] < 10 and not panic_line(log)
    return ' '.join(lines[starts[-1] :])[:320] if is_error else last_words(log)


def _namespace(pod: kube.Object) -> str:
    return str(pod['metadata'].get('namespace', 'kube-system'))


def _previous_log(pod: kube.Object, container: str) -> str:
    words = ['-n', _namespace(pod), 'logs', pod['metadata']['name'], '-c', container, '--previous']
    with suppress(OSError):
        return kube.kubectl(*words, f'--tail={LOG_LINES}', seconds=5)
    return ''


def _events(pod: kube.Object) -> list[kube.Object]:
    """Empty if the API does not answer. A static pod's events have its config hash as the uid."""
    metadata = pod['metadata']
    uid = metadata.get('annotations', {}).get('kubernetes.io/config.hash') or metadata.get('uid')
    path = f'/api/v1/namespaces/{_namespace(pod)}/events?fieldSelector=involvedObject.uid%3D{uid}'
    with suppress(OSError):
        return pages.items(path, 3)
    return []


def last_warning(pod: kube.Object) -> str:
    """Only an event says why the kubelet can't create a pod's sandbox, or mount its volumes."""
    warnings = [event for event in _events(pod) if event.get('type') == 'Warning']
    warnings.sort(key=lambda event: event.get('lastTimestamp') or '')
    return str(warnings[-1].get('message', ''))[:320] if warnings else ''


def is_own_exit(end: kube.Object) -> bool:
    """Whether a container's exit state shows a failure, and not just the kubelet's SIGTERM or SIGKILL."""
    return end.get('exitCode', 0) not in (0, 137, 143) or end.get('reason') == 'OOMKilled'


def probe_kill(pod: kube.Object, container: str, end: kube.Object) -> str:
    """Says so if a failed probe has ended this run of a container; else empty.

    A program may exit with any code at SIGTERM, so only an event tells (kubernetes, kuberuntime_manager.go).
    """
    for event in _events(pod) if end.get('startedAt') and end.get('reason') != 'OOMKilled' else []:
        found = re.match(rf'Container {container} (failed \w+ probe)', event.get('message', ''))
        if found and (event.get('lastTimestamp') or '') > end['startedAt']:
            return f'{container} was killed after a {found[1]}'
    return ''


def end_of(status: kube.Object) -> kube.Object:
    """How a container has ended last; empty if it never has."""
    return status.get('state', {}).get('terminated') or status.get('lastState', {}).get('terminated') or {}


def _crash(pod: kube.Object) -> tuple[str, kube.Object] | None:
    """The first container that failed, with its exit state. After a restart that is its last state."""
    for one in kube.container_statuses(pod):
        end = end_of(one)
        if end.get('exitCode'):
            return one['name'], end
    return None


def _waiting_reasons(pod: kube.Object) -> list[str]:
    states = [one.get('state', {}) for one in kube.container_statuses(pod)]
    return list(dict.fromkeys(state['waiting'].get('reason', '') for state in states if 'waiting' in state))


def is_unpulled(pod: kube.Object) -> bool:
    """Whether the pull of one of its images has failed."""
    return any(reason in pulls.UNPULLED for reason in _waiting_reasons(pod))


def trouble_of(pod: kube.Object) -> str:
    """Why a pod is not ready, by its status alone; empty if it is ready."""
    if kube.is_ready(pod):
        return ''
    scheduled = kube.condition(pod, 'PodScheduled')
    if scheduled.get('status') == 'False':
        return scheduled.get('message') or 'not scheduled'
    crash = _crash(pod)
    if crash:
        # With terminationMessagePolicy in Cilium's chart, the message is the end of the crashed container's log.
        name, end = crash
        reason = end.get('reason') or 'Error'
        return (
            f'{name} crashed ({reason}, exit code {end["exitCode"]}): {last_words(end.get("message") or "")}'
        )
    phase = str(pod.get('status', {}).get('phase', 'Pending'))
    return ', '.join(_waiting_reasons(pod)) or ('running, but not ready' if phase == 'Running' else phase)


def _explain(pod: kube.Object, trouble: str) -> str:
    """Adds what the pod's status lacks."""
    for status in pod.get('status', {}).get('containerStatuses', []):
        killed = '' if status.get('ready') else probe_kill(pod, status['name'], end_of(status))
        if killed:
            return killed
    crash = _crash(pod)
    if crash and not last_words(crash[1].get('message') or ''):
        return trouble + (last_words(_previous_log(pod, crash[0])) or 'no log output')
    if not crash and kube.condition(pod, 'PodReadyToStartContainers').get('status') == 'False':
        return ': '.join(filter(None, [trouble, last_warning(pod)]))
    return trouble


def _kind_of(pod: kube.Object) -> str:
    """As `podTroubles` in src/decisions/failures/crash-loop.ts lists them."""
    crash = _crash(pod)
    if crash:
        is_refusal = last_words(crash[1].get('message') or '').startswith('Error: ')
        return 'refused' if is_refusal and crash[1]['exitCode'] == 1 else 'crashed'
    if is_unpulled(pod):
        return 'unpulled'
    return 'restarted' if any(map(end_of, pod.get('status', {}).get('containerStatuses', []))) else 'waiting'


def find_troubles(pods: list[kube.Object]) -> list[dict[str, str]]:
    """The kind and a line for each problem, at most five. The problem with the most pods comes first."""
    groups: dict[str, list[kube.Object]] = {}
    for pod in pods:
        trouble = trouble_of(pod)
        if trouble:
            groups.setdefault(trouble, []).append(pod)
    found = []
    for trouble, (first, *others) in sorted(groups.items(), key=lambda group: -len(group[1]))[:5]:
        more = f' and {len(others)} more' if others else ''
        place = first['spec'].get('nodeName', 'no node')
        line = f'{first["metadata"]["name"]} on {place}{more}: {_explain(first, trouble)}'
        found.append({'kind': _kind_of(first), 'line': line})
    return found


def troubles(pods: list[kube.Object]) -> list[str]:
    return [trouble['line'] for trouble in find_troubles(pods)]


def _name_of(pod: kube.Object) -> str:
    owner = kube.owner_of(pod)
    component = pod['metadata'].get('labels', {}).get('component')
    return str(component if owner['kind'] == 'Pod' and component else owner['name'])


def read_reason(pod: kube.Object, status: kube.Object, end: kube.Object) -> str:
    """Why a container has crashed; empty if its log can't be read."""
    if end.get('reason') in ('StartError', 'OOMKilled'):
        return str(end.get('message') or end['reason'])[-320:]
    words = ['-n', _namespace(pod), 'logs', pod['metadata']['name'], '-c', status['name']]
    previous = ['--previous'] if 'running' in status['state'] else []
    with suppress(OSError):
        return crash_reason(kube.kubectl(*words, *previous, f'--tail={LOG_LINES}', seconds=5))
    return ''


def crashes(pods: list[kube.Object]) -> list[kube.Object]:
    """The three containers that have crashed most often, one for each owner, as src/decisions/failures/crash-loop.ts describes them."""
    found: dict[str, tuple[int, kube.Object, kube.Object, kube.Object]] = {}
    for pod in pods:
        for one in kube.container_statuses(pod):
            end = end_of(one)
            # The kubelet's signals after a failed probe say nothing about the reason: the machine may be busy.
            if is_own_exit(end) and not one.get('ready') and not pod['metadata'].get('deletionTimestamp'):
                runs = one.get('restartCount', 0) + ('running' not in one['state'])
                found.setdefault(_name_of(pod), (runs, pod, one, end))
    ready = {_name_of(pod) for pod in pods if kube.is_ready(pod)}
    return [
        {
            'name': name,
            'id': f'{pod["metadata"]["name"]}/{one["name"]}'[-60:],
            'runs': runs,
            'reason': read_reason(pod, one, end),
            'isDown': name not in ready,
        }
        for name, (runs, pod, one, end) in sorted(found.items(), key=lambda pair: -pair[1][0])[:3]
        if not probe_kill(pod, one['name'], end)
    ]


def failures(pods: list[kube.Object]) -> dict[str, list[kube.Object]]:
    """Their crashes, and the first image that can't be pulled. An answer has little room."""
    unpulled = [
        {
            'pod': f'{pod["metadata"]["name"]} on {pod["spec"].get("nodeName")}',
            'image': one['image'][-120:],
            'why': one['state']['waiting'].get('message', '')[-200:],
        }
        for pod in pods
        for one in kube.container_statuses(pod)
        if one.get('state', {}).get('waiting', {}).get('reason') in pulls.UNPULLED
    ]
    return {'crashes': crashes(pods), 'unpulled': unpulled[:1]}
