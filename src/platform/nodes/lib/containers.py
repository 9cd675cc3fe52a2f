"""Finds out why etcd or the API server does not run on this server. The API can't say, because it is down."""

from __future__ import annotations

import json
import os
import re
import subprocess
import time
from typing import Any

from lib import node, pods

STATIC_PODS = ('etcd', 'kube-apiserver')
CONTROL_PLANE = (*STATIC_PODS, 'kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager')
# Older crashes have another cause: the kubelet waits at most 5 minutes before it starts a container again.
RECENT_SECONDS = 600
# The kubelet's log may have 50 MB. It repeats a failed sandbox every few seconds.
LOG_BYTES = 200_000


def _crictl(*words: str) -> str:
    try:
        done = subprocess.run(['crictl', *words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=8)
    except (OSError, subprocess.TimeoutExpired):
        return ''
    return done.stdout.decode(errors='replace')


def _without_prefix(line: str) -> str:
    """A line of Kubernetes' logs without its time, process id and source location."""
    return re.sub(r'^[IWEF]\d{4} [\d:.]+ +\d+ (\S+\] )?', '', line).strip()


def _runs(container: dict[str, Any]) -> int:
    """How many times it was started, as the first attempt is 0."""
    return int(container['metadata'].get('attempt', 0)) + 1


def _keeps_crashing(container: dict[str, Any], names: tuple[str, ...] = STATIC_PODS) -> bool:
    # etcd ends once by itself, when RKE2 changes its configuration.
    return (
        container['metadata']['name'] in names
        and container.get('state') == 'CONTAINER_EXITED'
        and _runs(container) > 1
        and int(container['createdAt']) / 1e9 > time.time() - RECENT_SECONDS
    )


def _describe_kill(container: dict[str, Any]) -> str:
    """Says so if the container did not end by itself; else empty. Without the API, its exit code decides."""
    name = container['metadata']['name']
    try:
        end = json.loads(_crictl('inspect', container['id']))['status']
    except (ValueError, KeyError):
        return ''
    if not pods.is_own_exit(end):
        return f'{name} was killed (exit code {end.get("exitCode", 0)}), probably after a failed probe'
    pod = {'metadata': {'uid': container.get('labels', {}).get('io.kubernetes.pod.uid')}}
    # crictl prints local time, and events have UTC.
    started = time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime(int(container['createdAt']) / 1e9))
    return pods.probe_kill(pod, name, {**end, 'startedAt': started})


def _describe_crash(container: dict[str, Any]) -> str:
    log = _crictl('logs', '--tail', str(pods.LOG_LINES), container['id'])
    panic = pods.panic_line(log)
    lines = [_without_prefix(line)[:200] for line in ([panic] if panic else log.splitlines()[-3:])]
    said = ' | '.join(dict.fromkeys(filter(None, lines))) or 'no log output'
    return f'{container["metadata"]["name"]} has crashed {_runs(container)} times: {said}'


def _describe_sandbox(name: str) -> str:
    """A sandbox that fails leaves no container, so only the kubelet's log has the reason (kubernetes, kuberuntime_sandbox.go)."""
    try:
        with open(node.DATA / 'agent/logs/kubelet.log', 'rb') as file:
            file.seek(max(0, file.seek(0, os.SEEK_END) - LOG_BYTES))
            log = file.read().decode(errors='replace')
    except OSError:
        return ''
    reasons = re.findall(rf'"Failed to create sandbox for pod" err="(.*)" pod="kube-system/{name}-', log)
    # The cause is at the end of a chain of wrapped errors.
    return f'the sandbox of {name} could not be created: {reasons[-1][-400:]}' if reasons else ''


def list_all() -> list[dict[str, Any]] | None:
    """None if containerd does not answer."""
    try:
        return list(json.loads(_crictl('ps', '-a', '-o', 'json')).get('containers') or [])
    except ValueError:
        return None


def find_crashes(containers: list[dict[str, Any]]) -> list[dict[str, object]]:
    """The part of the control plane that has crashed most often, as src/decisions/failures/crash-loop.ts describes it."""
    crashed = sorted((one for one in containers if _keeps_crashing(one, CONTROL_PLANE)), key=_runs)
    for one in reversed(crashed[-2:]):
        if _describe_kill(one):
            continue
        log = _crictl('logs', '--tail', str(pods.LOG_LINES), one['id'])
        reason = pods.crash_reason('\n'.join(map(_without_prefix, log.splitlines())))
        name = one['metadata']['name']
        return [
            {'name': name, 'id': one.get('podSandboxId', name)[:12], 'runs': _runs(one), 'reason': reason}
        ]
    return []


def find_obstacle(containers: list[dict[str, Any]]) -> str:
    """The container that keeps crashing with its last lines, or the sandbox that fails; empty if there is neither."""
    crashed = sorted(filter(_keeps_crashing, containers), key=_runs)
    if crashed:
        return _describe_kill(crashed[-1]) or _describe_crash(crashed[-1])
    running = {one['metadata']['name'] for one in containers if one.get('state') == 'CONTAINER_RUNNING'}
    return next(filter(None, (_describe_sandbox(name) for name in STATIC_PODS if name not in running)), '')
