"""Answers with the version of RKE2 that runs on each node, and with whether this server leads etcd."""

from __future__ import annotations

from lib import etcd, names, node, pages


def leads() -> bool:
    try:
        own, leader = etcd.leadership(10)
    except OSError:
        return False
    return leader == own


groups: dict[str, list[str]] = {}
for one in pages.items('/api/v1/nodes'):
    groups.setdefault(one['status']['nodeInfo']['kubeletVersion'], []).append(one['metadata']['name'])
node.answer(
    {
        'leads': leads(),
        'groups': [{'version': version, 'names': names.ranges(some)} for version, some in groups.items()],
    }
)
