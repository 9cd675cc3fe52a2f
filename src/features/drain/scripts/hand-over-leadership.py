"""Passes etcd's leadership from this server to a voter at one of the addresses TO, the first of which is preferred.

Changes nothing if this server does not lead.
"""

from __future__ import annotations

from lib import etcd, node


def hand_over(addresses: list[str]) -> None:
    members = etcd.members()
    voters = {member.address: member.id for member in members if not member.learner}
    own, leader = etcd.leadership()
    led = leader == own
    for target in [voters[address] for address in addresses if address in voters]:
        if leader != own:
            break
        try:
            etcd.call('maintenance/transfer-leadership', {'targetID': target})
        except etcd.EtcdError as error:
            print(error, flush=True)
        # Another member may have won the election.
        leader = etcd.leadership().leader
    names = {member.id: member.name for member in members if member.id != own}
    if leader not in names:
        node.fail('no other etcd member took over as leader')
    node.answer({'led': led, 'leader': names[leader]})


try:
    hand_over(node.setting('TO').split())
except etcd.EtcdError as error:
    node.fail(str(error))
