"""Reads the state of this server's own etcd member and API server. Changes nothing. The caller runs `report`."""

from __future__ import annotations

import json
import os
import re
import socket
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPException
from typing import Any, TypeVar

from lib import etcd, kube, managers, netns, node, probes, web

Result = TypeVar('Result')

# For each request. Without a quorum several take that long, so all are sent at once.
SECONDS = 6
PEER = web.Identity('etcd/peer-ca.crt', 'etcd/peer-server-client')


def metric(metrics: str, name: str) -> float:
    found = re.search(rf'^{name} (\S+)$', metrics, re.M)
    return float(found[1]) if found else 0


def latency(metrics: str, name: str) -> dict[str, float]:
    """A histogram's quantiles in ms, interpolated as Prometheus does. Those of peers are added up."""
    counts: dict[float, float] = {}
    for limit, count in re.findall(rf'^{name}_bucket\{{.*?le="([^"]+)"\}} (\S+)$', metrics, re.M):
        counts[float(limit)] = counts.get(float(limit), 0) + float(count)
    total = max(counts.values(), default=0)

    def quantile(share: float) -> float:
        lower = before = 0.0
        for limit, count in sorted(counts.items()):
            if total and count >= share * total:
                # Without an upper limit, the last one is the most that is known.
                if limit == float('inf'):
                    return lower
                return lower + (limit - lower) * (share * total - before) / (count - before)
            lower, before = limit, count
        return 0

    return {
        'count': int(total),
        'medianMs': round(quantile(0.5) * 1000, 1),
        'p99Ms': round(quantile(0.99) * 1000, 1),
    }


def fetch_status() -> dict[str, object]:
    status = etcd.call('maintenance/status', seconds=SECONDS)
    return {
        'clusterId': status['header']['cluster_id'],
        'memberId': status['header']['member_id'],
        'leader': status.get('leader', ''),
        'term': status.get('raftTerm', ''),
        'applied': int(status.get('raftAppliedIndex', 0)),
        'version': status.get('version', ''),
        'learner': status.get('isLearner', False),
        'dbSize': int(status.get('dbSize', 0)),
        'errors': status.get('errors', []),
    }


def fetch_members() -> list[dict[str, Any]]:
    members = etcd.members(SECONDS)
    return [{'id': one.id, 'name': one.name, 'learner': one.learner, 'peer': one.address} for one in members]


def fetch_alarms() -> list[str]:
    alarms = etcd.call('maintenance/alarm', {'action': 'GET', 'alarm': 'NONE'}, SECONDS).get('alarms', [])
    kinds = [(alarm.get('alarm', 'NONE'), alarm.get('memberID', '')) for alarm in alarms]
    names = {1: 'NOSPACE', 2: 'CORRUPT'}
    return [f'{names.get(kind, kind)} {member}' for kind, member in kinds]


def fetch_readiness() -> dict[str, object]:
    response = web.fetch_api('/readyz?verbose', SECONDS)
    parts = response.body.splitlines()
    ready, failed = response.status == 200, re.findall(r'\[-\](\S+)', response.body)
    error = str(response.error or f'HTTP {response.status}: {" ".join(parts)}')[:200]
    return {
        'ready': ready,
        'parts': sum('[+]' in line for line in parts),
        'failed': failed,
        'error': '' if ready or failed else error,
    }


def clock_of(peer: str) -> int | str:
    """How far the clock of another member is ahead of this server's, in ms. etcd compares clocks by the same endpoint.

    Without an answer, it returns the error of TLS, or else an empty text.
    """
    try:
        with closing(web.connect(peer, 2380, PEER, seconds=3)) as connection:
            sent = time.time()
            connection.request('GET', '/raft/probing')
            now = kube.parse_time(json.loads(connection.getresponse().read())['Now'])
            middle = (sent + time.time()) / 2
        return round((now - middle) * 1000) if now else ''
    except (OSError, ValueError, KeyError, HTTPException) as error:
        return probes.describe(error)[:120] if re.search('CERTIFICATE|UNKNOWN_CA', str(error)) else ''


def is_own_address(address: str) -> bool:
    """Whether it is one of this machine's, and not of its loopback."""
    try:
        with netns.listen(address, 0) as bound:
            return not bound.getsockname()[0].startswith(('127.', '::1'))
    except OSError:
        return False


def read_unit() -> str:
    """etcd and the API keep running without the unit, but unsupervised."""
    try:
        return subprocess.run(
            ['systemctl', 'is-active', 'rke2-server'], stdout=subprocess.PIPE, encoding='utf-8'
        ).stdout.strip()
    except OSError:
        return ''


def result_of(name: str, request: Future[Result], errors: dict[str, str]) -> Result | None:
    """None if the request has failed. Then the reason is added to `errors`."""
    try:
        return request.result()
    except etcd.EtcdError as error:
        errors[name] = error.reason[:152]
        return None


def report(read_snapshots: Callable[[float], object], read_encryption: Callable[[], object]) -> None:
    """The arguments are the functions of snapshots.py and encryption.py."""
    with ThreadPoolExecutor(8) as pool:
        asked_health, asked_metrics = (
            pool.submit(etcd.health_fault, SECONDS),
            pool.submit(etcd.metrics, SECONDS),
        )
        asked_status, asked_members = pool.submit(fetch_status), pool.submit(fetch_members)
        asked_alarms, asked_api = pool.submit(fetch_alarms), pool.submit(fetch_readiness)
        asked_managers = pool.submit(lambda: ({}, {}) if os.environ.get('AT_ONCE') else managers.find())
        reason, metrics = asked_health.result()[:152], asked_metrics.result()
        errors = {'health': reason} if reason else {}
        status = result_of('status', asked_status, errors)
        members = result_of('members', asked_members, errors)
        alarms = result_of('alarms', asked_alarms, errors)
        peers = []
        if status and members and not os.environ.get('AT_ONCE'):
            peers = [member['peer'] for member in members if member['id'] != status['memberId']]
        clocks = list(zip(peers, pool.map(clock_of, peers)))
    faults, elections = asked_managers.result()
    names_itself = bool(status and status['leader'] == status['memberId'])
    listed = [one['peer'] for one in members or [] if status and one['id'] == status['memberId']]
    node.answer(
        {
            'hostname': socket.gethostname(),
            'unit': read_unit(),
            'etcd': {
                'healthy': not reason,
                'reason': reason,
                'isLeader': metric(metrics, 'etcd_server_is_leader') == 1 if metrics else names_itself,
                'quota': int(metric(metrics, 'etcd_server_quota_backend_bytes')),
                'status': status,
                'members': members,
                'wrongAddress': next((peer for peer in listed if not is_own_address(peer)), ''),
                'untrusted': {peer: why for peer, why in clocks if why and isinstance(why, str)},
                'alarms': alarms,
                'errors': errors,
            },
            'snapshots': read_snapshots(metric(metrics, 'process_start_time_seconds')),
            'encryption': read_encryption(),
            'latency': {
                'fsync': latency(metrics, 'etcd_disk_wal_fsync_duration_seconds'),
                'commit': latency(metrics, 'etcd_disk_backend_commit_duration_seconds'),
                'peers': latency(metrics, 'etcd_network_peer_round_trip_time_seconds'),
            },
            'managers': faults,
            'elections': elections,
            'api': asked_api.result(),
            'clocks': [{'of': peer, 'aheadMs': ahead} for peer, ahead in clocks if isinstance(ahead, int)],
            'end': True,
        }
    )
