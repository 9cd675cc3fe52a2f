"""For recovery.sh. `health` prints true or false, and `members` prints etcd's list as JSON, or {} if etcd does not answer."""

import json
import sys

from lib import etcd


def has_quorum() -> bool:
    fault = etcd.health_fault(8)
    if 'Connection refused' not in fault:
        return not fault
    # A closed port proves no loss. Like /health, a read of any key needs a quorum.
    try:
        etcd.call('kv/range', {'key': 'AA=='}, 8)
    except etcd.EtcdError:
        return False
    return True


if sys.argv[1] == 'health':
    print(json.dumps(has_quorum()))
else:
    try:
        print(json.dumps(etcd.call('cluster/member/list', seconds=2)))
    except etcd.EtcdError:
        print('{}')
