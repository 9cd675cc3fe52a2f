"""Answers with the state of a test run, from its pod and its log in the directory DIR."""

from __future__ import annotations

import json
import os
import re
from contextlib import suppress
from pathlib import Path

from lib import kube, node, pods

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


def explain_setup() -> kube.Object:
    """Why the pods that the tests create before their start are not ready."""
    found: list[kube.Object] = []
    for path in node.setting('ALSO').split():
        if re.fullmatch('/api/v1/namespaces/[^/]+', path):
            with suppress(OSError):
                found += kube.items(f'{path}/pods', 5)
    return {'unready': [line[:400] for line in pods.troubles(found)[:3]], 'crashes': pods.crashes(found)}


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
    causes = [(test.partition('\n')[0], matching('cause', test)) for test in failed[:8]]
    node.answer(
        {
            'phase': phase,
            'reason': reason,
            'node': pod.get('spec', {}).get('nodeName', ''),
            'lines': fitting(last) if phase in ('Succeeded', 'Failed') else messages,
            'total': int(total[1]) if total else 0,
            'done': len(tests) - 1,
            'failed': len(failed),
            'causes': [{'test': test[:120], 'line': shorten(lines[0])} for test, lines in causes if lines],
            'retry': shorten(['', *matching('retry', tests[-1])][-1]),
            **({} if total else explain_setup()),
            'continued': os.environ.get('CONTINUED') == 'true',
            'cleaned': node.setting('CLEANED') == 'true',
            'end': True,
        }
    )


main()
