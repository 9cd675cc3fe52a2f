"""Gets this server's etcd member its vote sooner than RKE2 would."""

from __future__ import annotations

import json
import time
from contextlib import closing, suppress
from http.client import HTTPConnection

from connections import release
from server import DATA, ETCD_PEER_PORT, ETCD_PORT, connect, is_listening
from waiting import HOLD_SECONDS, NOT_READY, wait_until


def to_varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + to_varint(number >> 7)


def call_election(peer: HTTPConnection, member: int, cluster: str) -> None:
    """Sends Raft's MsgTimeoutNow, as a leader does to hand over (etcd-io/raft, raftpb/raft.proto). A leader ignores it."""
    message = b'\x08\x0e\x10' + to_varint(member)
    peer.request('POST', '/raft', message, {'X-Etcd-Cluster-ID': cluster, 'X-Server-Version': '3.5.0'})
    peer.getresponse().read()


def seek_vote(peer: HTTPConnection) -> bool:
    """Whether this server's member is a voter. If it is alone, it needs no election timeout, which is 5 s.

    RKE2 promotes a learner only every 15 s (k3s, pkg/etcd/etcd.go, manageLearners). etcd refuses until the learner has caught up.
    """
    peer.request('GET', '/members')
    response = peer.getresponse()
    members = json.loads(response.read())
    if len(members) == 1:
        call_election(peer, members[0]['id'], response.headers['X-Etcd-Cluster-ID'])
        return True
    name = (DATA / 'server/db/etcd/name').read_text()
    # Until a new member has published its address, it doesn't know that it is a learner.
    own = next((one for one in members if one.get('name') == name and one.get('clientURLs')), None)
    if own and own.get('isLearner'):
        peer.request('POST', f'/members/promote/{own["id"]}')
        response = peer.getresponse()
        response.read()
        return response.status == 200
    return own is not None


def serve_etcd(deadline: float) -> None:
    """RKE2 tests etcd every 5 s, and fails a learner."""

    def ask() -> bool:
        if not is_listening(ETCD_PEER_PORT):
            return False
        with closing(connect(ETCD_PEER_PORT, 'etcd/peer-ca.crt', 'etcd/peer-server-client')) as peer:
            return seek_vote(peer)

    try:
        if wait_until(lambda: is_listening(ETCD_PEER_PORT), deadline):
            wait_until(ask, time.monotonic() + HOLD_SECONDS)
    finally:
        release(ETCD_PORT)
    # While it replays its log, a member ignores the call, and may list members that a reset has removed.
    replay_ends = time.monotonic() + 2
    while time.monotonic() < replay_ends:
        with suppress(*NOT_READY):
            ask()
        time.sleep(0.2)
