"""Sends requests to the API in the background, and logs their results. drill-writer.sh starts it."""

from __future__ import annotations

import itertools
import threading
import time
from functools import partial
from typing import Any

from lib import api, background, etcd, kube, node

NAME = node.setting('CONFIG_MAP')
CONFIG_MAPS = '/api/v1/namespaces/kube-system/configmaps'
CONFIG_MAP = f'{CONFIG_MAPS}/{NAME}'
LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/'
ADDRESS = node.setting('ADDRESS')
# Any other address is that of a load balancer under test.
DIRECT = api.Route(ADDRESS, float(node.setting('REQUEST_TIMEOUT')), is_new_client=ADDRESS != '127.0.0.1')
BALANCER = node.setting('BALANCER')
BALANCER_SECONDS = 3
# While all is well, one in so many reads through the load balancer is that of a new client.
READS_PER_CLIENT = 10
# If an accepted write is overdue by so long, this server's API counts as stalled.
STALLED_SECONDS = 0.5
# The ConfigMap keeps only so many numbers, as etcd stores all of it again for each write.
KEPT = 50
# More than the writes that a change starts in BALANCER_SECONDS. A prime, so that each writer gets every address in turn.
CHANGE_WRITERS = 17

log = background.Log('drill')
identity = api.admin_identity()
request = partial(api.request, identity)
numbers = itertools.count(1)
# Those of the load balancer, or without one those of the servers.
addresses = node.setting('ADDRESSES').split() or [BALANCER]
turns = itertools.cycle(addresses)
reads = itertools.count()
# Set from a failed read through the load balancer until a new client has got through.
in_doubt = threading.Event()


class Writer:
    """Adds numbered keys to a ConfigMap. Each answer has all keys, so it shows whether earlier writes are still there."""

    def __init__(self, path: str = CONFIG_MAP) -> None:
        self.path = path
        self.lock = threading.Lock()
        # Accepted writes that the ConfigMap must have.
        self.kept: set[int] = set()
        # The numbers to delete from it, and the highest that ever was among these.
        self.spent: list[int] = []
        self.floor = 0
        self.due_at = time.monotonic()

    def is_stalled(self) -> bool:
        return time.monotonic() - self.due_at > STALLED_SECONDS

    def write(self, route: api.Route) -> bool:
        """Whether it was accepted."""
        with self.lock:
            number, expected = next(numbers), set(self.kept)
            data = {'at': str(round(time.time())), str(number): '', **{str(one): None for one in self.spent}}
        started = time.monotonic()
        answer, cause = api.send(identity, route, 'PATCH', self.path, {'data': data})
        log.note_request('write', bool(answer), started, number, 'to', route.address, *cause[:200].split())
        if answer is None:
            return False
        if route == DIRECT:
            # A slow API is not stalled. Further writes to its ConfigMap would only conflict with this one.
            self.due_at = time.monotonic() + min(3 * (time.monotonic() - started), BALANCER_SECONDS)
        present = {int(key) for key in answer.get('data', {}) if key.isdigit()}
        with self.lock:
            for lost in sorted((expected & self.kept) - present):
                log.note('write', 'lost', 0, lost)
                self.kept.remove(lost)
            if answer:
                self.kept.add(number)
            self.spent = sorted(present)[:-KEPT]
            self.floor = max([self.floor, *self.spent])
            self.kept = {one for one in self.kept if one > self.floor}
        return bool(answer)


def read(kind: str, route: api.Route) -> bool:
    started = time.monotonic()
    succeeded = bool(request(route, 'GET', CONFIG_MAP))
    log.note_request(kind, succeeded, started)
    return succeeded


def new_client() -> api.Route:
    return api.Route(next(turns), BALANCER_SECONDS, BALANCER, is_new_client=True)


def old_client(address: str) -> api.Route:
    """Only connections that work are kept, so it soon avoids a server that hangs."""
    return api.Route(address, BALANCER_SECONDS, BALANCER)


def read_through_balancer() -> bool:
    """An open connection shows when a gap begins. Only new ones show whether a lost server is still used."""
    is_new = in_doubt.is_set() or next(reads) % READS_PER_CLIENT == 0
    succeeded = read('balancer', new_client() if is_new else old_client(addresses[0]))
    if not succeeded:
        in_doubt.set()
    elif is_new:
        in_doubt.clear()
    return succeeded


seen: dict[str, Any] = {}


def watch_lease(name: str) -> bool:
    """Notes a new holder, and for how many ms the lease had not been renewed when it took over.

    Returns whether the lease could be read.
    """
    spec = (request(DIRECT, 'GET', LEASES + name) or {}).get('spec', {})
    if not spec.get('holderIdentity') or not spec.get('renewTime'):
        return False
    before, seen[name] = seen.get(name), spec
    if before and before['holderIdentity'] != spec['holderIdentity']:
        acquired = kube.parse_time(spec.get('acquireTime') or spec['renewTime'])
        idle = acquired - kube.parse_time(before['renewTime'])
        log.note('lease', name, max(0, round(idle * 1000)))
    return True


def watch_leader(writer: Writer) -> bool:
    """Notes when this server's member of etcd knows of no leader any more, and when of a new one.

    Returns whether all is calm. Writes stall for seconds before an election begins.
    """
    try:
        leader = etcd.call('maintenance/status', seconds=DIRECT.seconds).get('leader', '-')
    except (OSError, ValueError):
        return False
    if leader != seen.get('leader'):
        log.note('leader', leader)
        seen['leader'] = leader
    return leader != '-' and not writer.is_stalled()


def fetch_uid() -> object:
    """The id of the ConfigMap, which another drill may have replaced."""
    return (request(DIRECT, 'GET', CONFIG_MAP) or {}).get('metadata', {}).get('uid')


def watch_drill(writer: Writer) -> None:
    background.with_pauses(partial(writer.write, DIRECT))
    background.with_pauses(partial(read, 'read', DIRECT))
    background.with_pauses(partial(watch_leader, writer), calm=2, alert=0.2)
    for lease in node.setting('LEASES').split():
        # A lease has its own times, and shows a lost holder's last renewal for 15 s or more.
        background.with_pauses(partial(watch_lease, lease), calm=5, alert=1)
    if BALANCER:
        background.sample(read_through_balancer)
        # One server whose API hangs is no outage: a write counts if any of them accepts it.
        background.at_rate(0.3, lambda: writer.write(old_client(next(turns))), writer.is_stalled)


def create_writers(owner: object) -> list[Writer]:
    """Writers with a ConfigMap each, which is deleted with the first one. Fewer if the API refuses one.

    Of overlapping writes to one object, one wins, and the API server starts the others again (GuaranteedUpdate in k8s.io/apiserver).
    On a slow cluster they would pile up and time out because of each other.
    """
    writers = [Writer()]
    owners = [{'apiVersion': 'v1', 'kind': 'ConfigMap', 'name': NAME, 'uid': owner}]
    while owner and len(writers) < CHANGE_WRITERS:
        # Those of the run before may still exist.
        name = f'{NAME}-{owner}-{len(writers)}'
        metadata = {'name': name, 'ownerReferences': owners}
        body = {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': metadata}
        if not api.send(identity, DIRECT, 'POST', CONFIG_MAPS, body).found:
            break
        writers.append(Writer(f'{CONFIG_MAPS}/{name}'))
    return writers


def main() -> None:
    background.detach(log)
    own = fetch_uid()
    # A change may take hours, and restarts this server too.
    if node.setting('CHANGE'):
        writers = itertools.cycle(create_writers(own))
        # Of new clients, because only these show whether the load balancer avoids a server that restarts.
        background.at_rate(0.2, lambda: next(writers).write(new_client()))
    else:
        watch_drill(Writer())
    log.wait_until_over()
    # Nobody has stopped it, as after a cancellation. The pod of the drill is deleted with its ConfigMap.
    if own and fetch_uid() == own:
        request(DIRECT, 'DELETE', CONFIG_MAP)


main()
