"""Waits until this server is a healthy member, for at most WITHIN seconds. Ends early if the unit keeps crashing.

Its API is ready, it has a Node, its etcd is a voter and has a leader, and its unit is active. Each alone proves nothing: etcd and the API
keep running without the unit.
"""

from __future__ import annotations

import re
import time
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from lib import containers, etcd, kube, node, pages, web


class Probe(NamedTuple):
    unit: str
    restarts: int
    etcd: bool
    readyz: bool
    voter: bool

    def is_up(self) -> bool:
        return self.voter and self.unit == 'active'


def read_name() -> str:
    with suppress(OSError):
        found = re.search(r'^node-name: *(.*)', Path(node.setting('CONFIG_FILE')).read_text('utf-8'), re.M)
        return found[1] if found else ''
    return ''


def is_voter(name: str, seconds: float) -> bool:
    """Asks etcd, because RKE2 writes the Node's condition EtcdIsVoter only every 15 s (k3s, pkg/etcd/etcd.go, manageLearners)."""
    with suppress(kube.KubeError, etcd.EtcdError):
        pages.get(f'/api/v1/nodes/{name}', seconds)
        return not etcd.call('maintenance/status', seconds=seconds).get('isLearner')
    return False


def probe(name: str) -> Probe:
    shown = node.output_of('systemctl', 'show', '-p', 'ActiveState', '-p', 'NRestarts', 'rke2-server')
    properties = dict(re.findall(r'^(\w+)=(.*)', shown, re.M))
    unit = properties.get('ActiveState', '')
    # A server that has started and answers slowly is probably busy, and must not be taken for one that has not joined.
    seconds = 10 if unit == 'active' else 4
    healthy = not etcd.health_fault(seconds)
    ready = healthy and web.fetch_api('/readyz', seconds).status == 200
    voter = ready and is_voter(name, seconds)
    return Probe(unit, int(properties.get('NRestarts') or 0), healthy, ready, voter)


def list_members(seconds: float) -> list[dict[str, object]]:
    with suppress(etcd.EtcdError):
        return [member._asdict() for member in etcd.members(seconds)]
    return []


def main() -> None:
    name, deadline = read_name(), time.monotonic() + int(node.setting('WITHIN'))
    first = last = probe(name)
    while not last.is_up() and time.monotonic() < deadline and last.restarts - first.restarts < 2:
        # A probe starts a process, and the API needs many seconds after etcd.
        time.sleep(0.5 if last.readyz else 1)
        last = probe(name)
    found = None if last.is_up() else containers.list_all()
    crash = '' if last.readyz or found is None else containers.find_obstacle(found)
    crashes = containers.find_crashes(found or [])
    tail = '' if last.is_up() else node.output_of('bash', '-c', 'journal_tail rke2-server')
    node.answer(
        {
            'name': name,
            **last._asdict(),
            'crash': crash,
            'crashes': crashes,
            # Exists even if etcd is down, so it distinguishes a former member from an empty server.
            'data': (node.DATA / 'server/db/etcd/member').is_dir(),
            'otherData': node.setting('OTHER_DATA'),
            # An answer has room for 2,500 bytes.
            'tail': tail[-400:].partition('\n')[2] if (crash or crashes) and len(tail) > 400 else tail,
            'members': list_members(10 if last.etcd else 4),
        }
    )


main()
