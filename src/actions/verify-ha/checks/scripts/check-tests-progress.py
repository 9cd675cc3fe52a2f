"""Answers with the state of a test run, from its pod and its log in the directory DIR."""

from __future__ import annotations

import json
import os
import re
from contextlib import suppress
from pathlib import Path

from lib import kube, node, pages, pods, pulls

PATTERNS = json.loads(node.setting('PATTERNS'))
# An answer has room for 24,000 characters.
MAX_BYTES = 16000


def read(name: str) -> str:
    return (Path(node.setting('DIR')) / name).read_text('utf8', 'replace')


def shorten(line: str) -> str:
    """The start says what failed, and the end why."""
    return f'{line[:200]} ... {line[-200:]}' if len(line) > 405 else line


def fitting(lines: list[str]) -> list[str]:
    lines = [shorten(line) for line in lines]
    while len(json.dumps(lines)) > MAX_BYTES:
        lines.pop()
    return lines


def matching(name: str, text: str) -> list[str]:
    """The lines that one of the patterns finds, if the suite has it."""
    lines = [line.strip() for line in text.splitlines()]
    return [line for line in lines if name in PATTERNS and re.search(PATTERNS[name], line)]


def state_of(pod: kube.Object) -> tuple[str, str, list[str]]:
    """Its phase, why it does not run, and the messages of the containers that wait."""
    status, name = pod.get('status', {}), node.setting('POD')
    containers = status.get('containerStatuses', [])
    waiting = [one['state']['waiting'] for one in containers if 'waiting' in one.get('state', {})]
    ends = [one.get('state', {}).get('terminated') for one in containers if one.get('name', name) == name]
    end = next(filter(None, ends), None)
    scheduled = kube.condition(pod, 'PodScheduled')
    reasons = [
        f'{scheduled.get("reason", "")} {scheduled.get("message", "")}'
        if scheduled.get('status') == 'False'
        else '',
        *[one.get('reason', '') for one in waiting],
        f'exit code {end["exitCode"]} {end.get("reason", "")}' if end and end.get('exitCode') else '',
        status.get('reason') or status.get('message', ''),
    ]
    phase = status.get('phase', 'Pending') if pod else 'Missing'
    # Another container may keep the pod alive.
    if phase in ('Pending', 'Running') and end:
        phase = 'Failed' if end.get('exitCode') else 'Succeeded'
    messages = [one['message'][-400:] for one in waiting if one.get('message')]
    return phase, next(filter(None, reasons), '').strip()[:300], messages


def find_pods() -> list[kube.Object]:
    """The pods that the tests have created. In namespaces with LABEL, only those that are pending."""
    found: list[kube.Object] = []
    for path in node.setting('ALSO').split():
        if re.fullmatch('/api/v1/namespaces/[^/]+', path):
            with suppress(OSError):
                found += pages.items(f'{path}/pods', 5)
    label = os.environ.get('LABEL')
    with suppress(OSError):
        pending = pages.items('/api/v1/pods?fieldSelector=status.phase%3DPending', 5) if label else []
        namespaces = pages.items(f'/api/v1/namespaces?labelSelector={label}', 5) if pending else []
        names = {one['metadata']['name'] for one in namespaces}
        found += [pod for pod in pending if pod['metadata']['namespace'] in names]
    return found


def explain_setup(found: list[kube.Object]) -> kube.Object:
    """Why the pods that the tests create before their start are not ready."""
    return {'unready': [line[:400] for line in pods.troubles(found)[:3]], 'crashes': pods.crashes(found)}


def awaited_images(found: list[kube.Object]) -> list[tuple[str, str]]:
    """Each image that can't be pulled, with the kubelet's message."""
    states = [
        (container.get('image', ''), container.get('state', {}).get('waiting', {}))
        for pod in found
        for container in kube.container_statuses(pod)
    ]
    return [
        (image, state.get('message') or state['reason'])
        for image, state in states
        if state.get('reason') in pulls.UNPULLED
    ]


def lacked_images(test: str) -> list[tuple[str, str]]:
    """The same from the events that a failed test prints, unless a later pull worked."""
    failures = re.findall(r'Failed to pull image "([^"]+)": (.*)', test)
    return [(image, why) for image, why in failures if f'Successfully pulled image "{image}"' not in test]


def describe_pulls(failures: list[tuple[str, str]]) -> list[kube.Object]:
    """Only the images that the tests need, and only the end of containerd's chain of errors."""
    return [
        {
            'image': image[:200],
            'cause': re.split(r'failed to resolve (?:reference "[^"]*"|image): ', why)[-1][-300:],
        }
        for image, why in sorted(dict(failures).items())
        if re.search(PATTERNS.get('image', ''), image)
    ][:3]


def refusal_of(test: str) -> str:
    """The user's admission rule that a test's error names, or that kept a controller from creating its pods."""
    lines = [*matching('cause', test)[:1], *re.findall('FailedCreate: .*', test)]
    found = re.search(node.setting('REFUSAL'), '\n'.join(lines))
    # Some tests have rules of their own.
    is_own = found and re.search(
        r'\.k8s\.io"|validating-admission-policy-|quota: (test-quota|condition-test)', found[0]
    )
    return found[0][:300] if found and not is_own else ''


def name_of(test: str) -> str:
    found = re.search(PATTERNS.get('name', '(.*)'), test)
    return found[1].replace(' [It]', '')[:200] if found else ''


def main() -> None:
    pod = json.loads(read('pod').strip() or '{}')
    phase, reason, messages = state_of(pod)
    log = re.sub(r'\x1b\[[0-9;]*m', '', read('log'))
    summary = matching('summary', log)
    failures = list(dict.fromkeys(matching('failure', log)))[:80]
    last = summary + failures if summary else [line.strip() for line in log.splitlines() if line.strip()][-6:]
    total = re.search(PATTERNS['total'], log)
    tests = re.split(PATTERNS['next'], log[total.end() :]) if total else ['']
    failed = [test for test in tests[1:] if re.search(PATTERNS['failed'], test)]
    # Before the first test comes the setup of the suite, which may fail too.
    causes = [(test.partition('\n')[0], matching('cause', test)) for test in failed[:8] or tests[:1]]
    has_ended = phase in ('Succeeded', 'Failed')
    created = [] if has_ended and total else find_pods()
    lacked = [lacked_images(test) for test in failed]
    unpulled = [one for some in lacked for one in some] if has_ended else awaited_images([pod, *created])
    refusals = list(filter(None, map(refusal_of, failed)))
    node.answer(
        {
            'phase': phase,
            'reason': reason,
            'node': pod.get('spec', {}).get('nodeName', ''),
            'lines': fitting(last) if has_ended else messages,
            'total': int(total[1]) if total else 0,
            'done': len(tests) - 1,
            'failed': len(failed),
            'failedNames': [] if has_ended else list(filter(None, map(name_of, failed[-40:]))),
            'unpulled': describe_pulls(unpulled),
            'failedWithoutImage': sum(bool(describe_pulls(some)) for some in lacked),
            'refused': len(refusals),
            'refusals': list(dict.fromkeys(refusals))[:2],
            'causes': [{'test': test[:120], 'line': shorten(lines[0])} for test, lines in causes if lines],
            'retry': shorten(['', *matching('retry', tests[-1])][-1]),
            **({} if total else explain_setup(created)),
            'continued': os.environ.get('CONTINUED') == 'true',
            'cleaned': node.setting('CLEANED') == 'true',
            'end': True,
        }
    )


main()
