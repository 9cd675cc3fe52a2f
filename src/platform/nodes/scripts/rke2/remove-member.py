"""Removes an etcd member whose machine was deleted, and succeeds only when a quorum no longer lists it.

RKE2 removes the member when its Node is deleted. A learner may have no Node annotations yet: then RKE2 ignores it, and it is removed through etcd.
"""

import errno
import socket
import time
from contextlib import suppress

from lib import etcd, kube, node, removal, web

MEMBER_ID = node.setting('MEMBER_ID')
ADDRESS = node.setting('MEMBER_ADDRESS')
NODE_NAME = node.setting('NODE_NAME')
# How long RKE2 gets for the removal, including the deletion of the Node.
RKE2_SECONDS = 8


def is_running() -> bool:
    """Any response counts, even a certificate that does not fit or a connection that is reset."""
    try:
        web.connect(ADDRESS, 2379, etcd.CLIENT, seconds=3).close()
    except socket.timeout:
        return False
    except OSError as error:
        return error.errno not in (errno.ECONNREFUSED, errno.EHOSTUNREACH, errno.ENETUNREACH, errno.ETIMEDOUT)
    return True


def remove_through_node() -> bool:
    deadline = time.monotonic() + RKE2_SECONDS
    print(
        kube.run('delete', 'node', NODE_NAME, '--ignore-not-found', '--timeout=10s').stderr,
        end='',
        flush=True,
    )
    while True:
        with suppress(etcd.EtcdError):
            if not removal.is_member(MEMBER_ID):
                return True
        if time.monotonic() >= deadline:
            return False
        time.sleep(0.5)


# EC2 may show a new machine late, and a running member must not be removed.
if is_running():
    node.fail(
        f'etcd member {NODE_NAME} was not removed because it still responds at {ADDRESS}, although no machine of this cluster has that address'
    )
if remove_through_node():
    node.answer({'by': 'node'})
else:
    try:
        removal.remove_member(MEMBER_ID, int(node.setting('WITHIN')))
    except TimeoutError as error:
        node.fail(f'etcd did not remove member {MEMBER_ID}: {error}')
    node.answer({'by': 'etcd'})
