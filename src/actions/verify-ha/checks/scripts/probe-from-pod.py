"""Tries the paths on which applications depend, from this node's test pod. path-scripts.ts describes PLAN."""

from __future__ import annotations

import json
import socket
import ssl
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from functools import partial
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

from lib import dns, netns, node, probes

PLAN = json.loads(node.setting('PLAN'))
PORT, KUBELET = PLAN['port'], 10250
ECHOES: dict[str, Callable[..., None]] = {'TCP': probes.echo_tcp, 'UDP': probes.echo_udp}
# More than three jumbo frames.
LARGE_BYTES = 32_000
# Tailscale's resolver serves only its own machine.
LOCAL_RESOLVERS = ('127.', '100.100.100.100')

addresses = [one['address'] for one in PLAN['pods']]
pod = netns.find_pod(node.setting('NAMESPACE'), addresses)
place = addresses.index(pod.address)
me = PLAN['pods'][place]
peers = (PLAN['pods'][place + 1 :] + PLAN['pods'][:place])[: PLAN['peers']]
tried: set[str] = set()
failed: list[dict[str, object]] = []


def from_pod(probe: Callable[[], object], *, once: bool = False) -> str:
    with netns.inside(pod.network):
        return probes.fault_of(probe, once=once)


def note(path: str, to: str, target: probes.Target, protocol: str, why: str, **more: object) -> None:
    tried.add(path)
    if why:
        where = {'path': path, 'to': to, 'address': target[0], 'port': target[1]}
        failed.append({**where, 'protocol': protocol, 'why': why, **more})


def largest_packet(target: probes.Target, mtu: int) -> int:
    """The largest of some usual sizes that comes back; 0 if none does."""
    sizes = [
        size for size in (576, 1000, 1200, 1280, 1350, 1400, 1450, 1500, 4000, 8000, mtu - 100) if size < mtu
    ]
    with ThreadPoolExecutor(len(sizes)) as pool:
        faults = pool.map(lambda size: from_pod(partial(probes.echo_udp, target, size), once=True), sizes)
        return max((size for size, why in zip(sizes, faults) if not why), default=0)


def some_pass(probe: Callable[[], object], tries: int = 4) -> bool:
    with ThreadPoolExecutor(tries) as pool:
        return not all(pool.map(lambda _: from_pod(probe, once=True), range(tries)))


def is_total(why: str, probe: Callable[[], object]) -> bool:
    """Whether no endpoint of a Service answers. One that works among three is missed once in 17,000 times."""
    return bool(why) and not some_pass(probe, 24)


def try_peer(peer: Any, protocol: str) -> None:
    target, echo = (peer['address'], PORT), ECHOES[protocol]
    why = from_pod(lambda: probes.repeat(lambda: echo(target)))
    if why and some_pass(lambda: echo(target)):
        why += ' on some connections, while others work'
    note('pod', peer['node'], target, protocol, why)
    if why:
        return
    mtu = min(me['mtu'], peer['mtu'])
    why = from_pod(lambda: echo(target, mtu if protocol == 'UDP' else LARGE_BYTES))
    passing = largest_packet(target, mtu) if why and protocol == 'UDP' else 0
    note('full-size', peer['node'], target, protocol, why, bytes=mtu, passingBytes=passing)


def try_service(path: str, to: str, target: probes.Target, protocol: str) -> None:
    echo = partial(ECHOES[protocol], target)
    why = from_pod(partial(probes.repeat, echo))
    note(path, to, target, protocol, why, isTotal=is_total(why, echo))


def ask_api(root: Path, target: probes.Target) -> None:
    """As client libraries do: with the pod's token and CA, expecting a certificate for the Service's address."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(root / 'account/ca.crt')
    with closing(HTTPConnection(*target)) as connection:
        connection.sock = socket.create_connection(target, probes.SECONDS)
        # A busy API server is not a broken path.
        connection.sock.settimeout(2 * probes.SECONDS)
        connection.sock = context.wrap_socket(connection.sock, server_hostname=PLAN['api']['address'])
        token = (root / 'account/token').read_text().strip()
        connection.request('GET', '/version', headers={'Authorization': f'Bearer {token}'})
        if connection.getresponse().status == 401:
            raise OSError('it rejects the token of a service account')


def try_api(root: Path, path: str, to: str, target: probes.Target) -> None:
    why = from_pod(lambda: ask_api(root, target))
    connect = partial(probes.connect, target)
    if path == 'api-service':
        why = why or from_pod(partial(probes.repeat, connect))
    is_open = bool(why) and not from_pod(connect, once=True)
    is_pod_only = bool(why) and not probes.fault_of(lambda: ask_api(root, target), once=True)
    total = path == 'api-service' and is_total(why, partial(ask_api, root, target))
    note(path, to, target, 'TCP', why, isOpen=is_open, worksFromNode=is_pod_only, isTotal=total)


def try_dns(root: Path, path: str, endpoint: Any, protocol: str) -> None:
    server = endpoint['address'], endpoint['port']
    search = dns.read_setting(root / 'etc/resolv.conf', 'search')

    def resolve() -> None:
        dns.expect(server, 'kubernetes.default', PLAN['api']['address'], search, protocol)
        try:
            if PLAN.get('service'):
                dns.expect(server, 'test', PLAN['service']['address'], search, protocol)
        except dns.NotFoundError as error:
            raise OSError('it knows old Services but not a new one, as when it has lost the API') from error

    why = from_pod(partial(probes.repeat, resolve) if path == 'dns' and protocol == 'UDP' else resolve)
    # One query, because each query of a lookup may go to another pod.
    total = path == 'dns' and is_total(
        why, partial(dns.query, server, 'kubernetes.default.' + ''.join(search[1:2]), protocol)
    )
    note(path, endpoint['node'], server, protocol, why, name=endpoint['pod'], isTotal=total)


def try_outside(
    path: str, to: str, target: probes.Target, protocol: str, probe: Callable[[], object]
) -> None:
    """What the node can't reach either is no fault, as in an air gap."""
    if probes.fault_of(probe, once=True):
        return
    why = from_pod(probe)
    if not why or not probes.fault_of(probe, once=True):
        note(path, to, target, protocol, why, worksFromNode=True)


def try_port(path: str, to: str, target: probes.Target) -> None:
    try_outside(path, to, target, 'TCP', partial(probes.connect, target))


def try_balancer(upstream: list[probes.Target]) -> None:
    found = PLAN['balancer']['addresses']
    with suppress(OSError):
        found = found or (dns.query(upstream[0], PLAN['balancer']['name']) if upstream else [])
    if found:
        try_port('outside', '', (found[place % len(found)], 6443))


def try_outside_name(upstream: probes.Target, endpoint: Any) -> None:
    """That a name does not exist is an answer too: the cluster's DNS may have another upstream than the node."""
    server, name = (endpoint['address'], endpoint['port']), PLAN['outsideName']
    if not probes.fault_of(partial(dns.query, upstream, name), once=True):
        why = from_pod(partial(dns.query, server, name))
        note('outside-name', endpoint['node'], server, 'UDP', why, name=name, worksFromNode=True)


def find_upstream() -> list[probes.Target]:
    """The node's first name server that pods could use, from the files that RKE2 considers."""
    files = Path('/etc/resolv.conf'), Path('/run/systemd/resolve/resolv.conf')
    found = [one for file in files for one in dns.read_setting(file, 'nameserver')]
    is_same_family = [one for one in found if netns.family_of(one) == netns.family_of(pod.address)]
    return [(one, 53) for one in is_same_family if not one.startswith(LOCAL_RESOLVERS)][:1]


def service_probes(service: Any) -> Iterator[Callable[[], None]]:
    for protocol in ECHOES:
        yield partial(try_service, 'service', '', (service['address'], PORT), protocol)
    # Firewalls are only asked to open NodePorts for TCP.
    for one in [me, *peers[:1]] if service['nodePort'] else []:
        yield partial(try_service, 'node-port', one['node'], (one['host'], service['nodePort']), 'TCP')


def cluster_probes(root: Path) -> Iterator[Callable[[], None]]:
    yield partial(try_api, root, 'api-service', '', (PLAN['api']['address'], 443))
    for one in PLAN['api']['endpoints']:
        yield partial(try_api, root, 'api', one['node'], (one['address'], one['port']))
    # A resolver waits seconds for its first server before it asks another one.
    first = dns.read_setting(root / 'etc/resolv.conf', 'nameserver')[:1] or ['127.0.0.1']
    resolver = {'address': first[0], 'port': 53, 'node': '', 'pod': ''}
    start = place * PLAN['peers'] % max(len(PLAN['dns']), 1)
    replicas = (PLAN['dns'][start:] + PLAN['dns'][:start])[: PLAN['peers']]
    for protocol in ECHOES:
        yield partial(try_dns, root, 'dns', resolver, protocol)
        yield from (partial(try_dns, root, 'dns-pod', one, protocol) for one in replicas)
    yield from (partial(try_port, 'node', one['node'], (one['host'], KUBELET)) for one in [me, *peers[:2]])
    upstream = find_upstream()
    if PLAN.get('balancer'):
        yield partial(try_balancer, upstream)
    for server in upstream if PLAN['outsideName'] else []:
        yield partial(
            try_outside, 'outside', '', server, 'UDP', partial(dns.query, server, PLAN['outsideName'])
        )
        yield from (partial(try_outside_name, server, one) for one in [resolver, *replicas])


def try_from_node() -> None:
    """The path of the kubelet's readiness probes."""
    target = pod.address, PORT
    note('from-node', me['node'], target, 'TCP', probes.fault_of(partial(probes.echo_tcp, target)))


def all_probes() -> Iterator[Callable[[], None]]:
    yield try_from_node
    yield from (partial(try_peer, peer, protocol) for peer in peers for protocol in ECHOES)
    if PLAN.get('service'):
        yield from service_probes(PLAN['service'])
    if pod.root and PLAN.get('api'):
        yield from cluster_probes(pod.root)


with ThreadPoolExecutor(100) as threads:
    list(threads.map(lambda probe: probe(), all_probes()))
failed.sort(key=lambda one: [str(one[key]) for key in ('path', 'to', 'address', 'protocol')])
node.answer({'tried': sorted(tried), 'failed': failed, 'end': True})
