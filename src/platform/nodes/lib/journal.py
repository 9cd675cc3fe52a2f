"""Finds the errors of RKE2's current start, and none of an earlier run or of another program."""

from __future__ import annotations

import os
import re
import time
from pathlib import Path
from typing import NamedTuple

from lib import kube, node

START = re.compile(r'^Starting (?:rke2-\w+\.service|Rancher Kubernetes Engine).*$', re.M)
OF_RKE2 = re.compile(r'^time="([^"]*)" level=(\w+) msg="(.*)"')
# RKE2 logs most of what it retries as information.
FAILS = re.compile(r'(?<!=")\b(failed|unable|error|not ready|waiting for other members)\b', re.I)
# RKE2 has not got as far as its own log.
OF_OTHERS = re.compile(r'^panic: |^fatal error: |Failed (at step|to (load environment|execute|locate))')
# Part of healthy starts, or only a consequence of another error.
HARMLESS = re.compile(r'^Server \S+@|kernel module|sysctl|context canceled|/sys/|/proc/sys/')
KLOG = re.compile(r'^([IWEF])\d{4} [\d:.]+ +(\d+) \S+\] (.*)')
LOG_BYTES = 200_000


class Error(NamedTuple):
    """`program` is rke2, or the kubelet or containerd if that has exited. `age` is in seconds since it was last logged."""

    program: str
    line: str
    times: int
    age: int
    isFatal: bool  # noqa: N815


def _read_end(path: Path) -> list[str]:
    """The last lines of a log, which may have many megabytes; none if it can't be read."""
    try:
        with open(path, 'rb') as file:
            file.seek(max(0, file.seek(0, os.SEEK_END) - LOG_BYTES))
            return file.read().decode(errors='replace').splitlines()
    except OSError:
        return []


def _kubelet_reason() -> str:
    """The last error of the last kubelet that has ended. One that still runs logs errors too."""
    reason = ''
    # klog writes an error of several lines between < and >, each with a tab.
    log = re.sub(r'\n(\t| >)', ' ', '\n'.join(_read_end(node.DATA / 'agent/logs/kubelet.log')))
    for line in log.splitlines():
        entry = KLOG.match(line)
        if line.startswith(('Error: ', 'panic: ')):
            reason = line
        elif entry and entry[1] in 'EF' and not os.path.exists(f'/proc/{entry[2]}'):
            reason = entry[3]
    return reason


def _containerd_reason() -> str:
    lines = _read_end(node.DATA / 'agent/containerd/containerd.log')
    return next(
        (line for line in reversed(lines) if line.startswith('containerd: ') or 'level=fatal' in line), ''
    )


def _parse(line: str) -> Error | None:
    entry = OF_RKE2.match(line)
    if not entry:
        return Error('rke2', line, 1, 0, isFatal=True) if OF_OTHERS.search(line) else None
    stamp, level, message = entry[1], entry[2], entry[3].replace('\\"', '"')
    is_fatal = level == 'fatal' or message.startswith('Shutdown request received: ')
    if not (is_fatal or level == 'error' or FAILS.search(message)) or HARMLESS.search(message):
        return None
    program = (
        'kubelet'
        if 'Kubelet exited' in message
        else 'containerd'
        if 'containerd exited' in message
        else 'rke2'
    )
    return Error(
        program, message, 1, round(time.time() - kube.parse_time(stamp)), is_fatal or program != 'rke2'
    )


def _explain(error: Error) -> Error:
    read = {'kubelet': _kubelet_reason, 'containerd': _containerd_reason}.get(error.program, str)
    # A proxy's address may have its password. The cause is at the end of a chain of wrapped errors.
    line = re.sub(r'//[^\s/]*@', '//***@', read() or error.line)
    return error._replace(line=line if len(line) <= 320 else f'{line[:160]} ... {line[-155:]}')


def find_errors(unit: str, restarts: int) -> list[Error]:
    """At most three different errors: first what has ended a program, then what is recent, then what is frequent.

    `restarts` is systemd's counter, which our scripts reset when they start the unit.
    """
    log = node.output_of('journalctl', '-u', unit, '--no-pager', '-n', '1500', '-o', 'cat')
    attempts = START.split(log)[-1 - min(restarts, 2) :]
    found: dict[str, Error] = {}
    for error in filter(None, map(_parse, '\n'.join(attempts).splitlines())):
        essence = re.sub(r'\w*\d\w*', '0', error.line)
        found[essence] = error._replace(times=found[essence].times + 1 if essence in found else 1)
    ranked = sorted(found.values(), key=lambda one: (not one.isFatal, one.age // 30, -one.times))
    return [_explain(error) for error in ranked[:3]]
