"""Removes a member from etcd. Only the scripts behind src/context/destroy.ts may import this module."""

from __future__ import annotations

import time

from lib import etcd


def is_member(member_id: str) -> bool:
    """Whether a quorum still lists the member. Raises EtcdError, as no answer does not mean that the member is gone."""
    return any(member.id == member_id for member in etcd.members(10, linearizable=True))


def remove_member(member_id: str, seconds: float) -> None:
    """Returns once the member is off the list. Raises TimeoutError with etcd's last reason.

    etcd refuses a removal that would break the quorum, and any removal for five seconds after a peer has connected
    (etcd, server/etcdserver/server.go, mayRemoveMember). A request that failed may still have taken effect, so only the list counts.
    """
    deadline = time.monotonic() + seconds
    while True:
        reason = 'etcd still lists it'
        try:
            etcd.call('cluster/member/remove', {'ID': member_id}, 10)
        except etcd.EtcdError as error:
            reason = str(error)
        try:
            if not is_member(member_id):
                return
        except etcd.EtcdError as error:
            reason = str(error)
        if time.monotonic() >= deadline:
            raise TimeoutError(reason)
        time.sleep(1)
