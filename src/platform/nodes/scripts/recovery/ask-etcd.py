"""For recovery.sh. `health` prints true or false, and `members` prints etcd's list as JSON, or {} if etcd does not answer."""

import json
import sys

from lib import etcd

if sys.argv[1] == 'health':
    print(json.dumps(not etcd.health_fault(8)))
else:
    try:
        print(json.dumps(etcd.call('cluster/member/list', seconds=2)))
    except etcd.EtcdError:
        print('{}')
