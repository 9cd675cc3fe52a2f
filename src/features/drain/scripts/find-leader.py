"""Answers with the address of the etcd member that leads; empty without a leader."""

from lib import etcd, node

try:
    addresses = {member.id: member.address for member in etcd.members()}
    node.answer({'address': addresses.get(etcd.leadership().leader, '')})
except etcd.EtcdError as error:
    node.fail(str(error))
