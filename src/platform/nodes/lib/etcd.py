"""Calls etcd on this server, through its JSON gateway. RKE2 installs no etcdctl."""

from __future__ import annotations

import json
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from lib import web

CLIENT = web.Identity('etcd/server-ca.crt', 'etcd/client')
# RKE2's etcd has its JSON gateway on 2382. Without that listener it is on 2379.
PORTS = (2382, 2379)
METRICS_PORT = 2381


class EtcdError(OSError):
    """etcd has refused a request with this HTTP status, or has not answered: then the status is 0. `reason` is the bare cause."""

    def __init__(self, path: str, response: web.Response) -> None:
        # Errors of etcd 3.6 have only `code` and `message`, and those of /health have `reason`.
        fields = response.json()
        said = fields.get('message') or fields.get('error') or fields.get('reason')
        self.status = response.status
        self.reason = str(said or response.error or f'HTTP {response.status}')[:200]
        super().__init__(f'etcd {"refused" if self.status else "did not answer"} {path}: {self.reason}')


class Member(NamedTuple):
    """Ids have 64 bits, so they are decimal strings. A member that has never started has no name."""

    id: str
    name: str
    address: str
    learner: bool


class Leadership(NamedTuple):
    """The ids of this server's member and of the leader, which is empty if there is none."""

    own: str
    leader: str


def _parse(path: str, response: web.Response) -> dict[str, Any]:
    if response.status != 200:
        raise EtcdError(path, response)
    return response.json()


def call(path: str, request: dict[str, object] | None = None, seconds: float = 20) -> dict[str, Any]:
    """The answer to a request such as cluster/member/list. Raises EtcdError unless its status is 200."""
    for port in PORTS:
        response = web.fetch(port, '/v3/' + path, CLIENT, seconds=seconds, body=json.dumps(request or {}))
        # After any other failure etcd may have carried out the request.
        if not isinstance(response.error, ConnectionRefusedError):
            break
    return _parse(path, response)


def members(seconds: float = 20, *, linearizable: bool = False) -> list[Member]:
    """The members as this server knows them, or with `linearizable` as a quorum confirms them. Raises EtcdError."""
    path = 'cluster/member/list'
    listed = call(path, {'linearizable': True} if linearizable else {}, seconds).get('members')
    # A list without this server's own member would make every member look removed.
    if not listed:
        raise EtcdError(path, web.Response(0, error=ValueError('the list has no members')))
    return [
        Member(
            id=str(member['ID']),
            name=member.get('name', ''),
            address=urlsplit((member.get('peerURLs') or [''])[0]).hostname or '',
            learner=member.get('isLearner', False),
        )
        for member in listed
    ]


def leadership(seconds: float = 20) -> Leadership:
    """Who leads, as this server sees it. Raises EtcdError."""
    status = call('maintenance/status', seconds=seconds)
    leader = str(status.get('leader', 0))
    return Leadership(own=str(status['header']['member_id']), leader='' if leader == '0' else leader)


def health_fault(seconds: float) -> str:
    """Why this server's member is not healthy; empty if it has a quorum and no alarm."""
    response = web.fetch(METRICS_PORT, '/health', seconds=seconds)
    healthy = response.status == 200 and response.json().get('health') == 'true'
    return '' if healthy else EtcdError('health', response).reason


def metrics(seconds: float) -> str:
    """The metrics of this server's member, in the text format of Prometheus; empty if it does not answer."""
    response = web.fetch(METRICS_PORT, '/metrics', seconds=seconds)
    return response.body if response.status == 200 else ''
