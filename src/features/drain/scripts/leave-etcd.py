"""Takes the member at ADDRESS out of etcd, from another server, and succeeds only when a quorum no longer lists it.

The member must still run: with its vote gone first, two members could lose their quorum. Deleting its Node, or RKE2's annotation for it,
would let RKE2 stop that etcd at the same time.
"""

from __future__ import annotations

import time
from contextlib import suppress

from lib import etcd, node, removal

WITHIN = int(node.setting('WITHIN'))


def await_leader(removed: list[str]) -> None:
    """A leader that was removed is still named as the leader until the next election."""
    deadline = time.monotonic() + WITHIN
    while True:
        with suppress(etcd.EtcdError):
            if etcd.leadership(5).leader not in ['', *removed]:
                return
        if time.monotonic() >= deadline:
            node.fail('etcd has no leader')
        time.sleep(1)


def leave(address: str) -> bool:
    members = etcd.members(linearizable=True)
    leaving = [member for member in members if member.address == address]
    if not leaving:
        return False
    if leaving == members:
        node.fail(f'{address} is the last etcd member')
    for member in leaving:
        removal.remove_member(member.id, WITHIN)
    await_leader([member.id for member in leaving])
    return True


try:
    node.answer({'left': leave(node.setting('ADDRESS'))})
except OSError as error:
    node.fail(f'the member at {node.setting("ADDRESS")} has not left etcd: {error}')
