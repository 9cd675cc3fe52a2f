"""Spares RKE2 the fixed pauses of its start. Runs before each start, and goes on in the background.

RKE2 and the kubelet pause for 5 to 30 s after a request that came too early. Like socket activation, this keeps such requests waiting
until they can succeed. It changes no setting, and ends with the start. If anything here fails, RKE2 starts as usual.

The argument is `server` or `agent`.
"""

from __future__ import annotations

import fcntl
import json
import os
import re
import select
import signal
import socket
import ssl
import struct
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from functools import cache
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from pathlib import Path

DATA = Path('/var/lib/rancher/rke2')
TLS = DATA / 'server/tls'
MANIFESTS = DATA / 'agent/pod-manifests'
CONTAINERD = Path('/run/k3s/containerd/containerd.sock')
LINEAR_TIMEOUTS = Path('/proc/sys/net/ipv4/tcp_syn_linear_timeouts')
TABLE = 'ip rke2-start'

API_PORT = 6443
ETCD_PORT = 2379
# A server with data first compares it with its files, in a temporary etcd without TLS (k3s, pkg/cluster/bootstrap.go).
TEMPORARY_ETCD_PORT = 2399

LONGEST_SECONDS = 120
# gRPC gives up a connection after 20 s.
HOLD_SECONDS = 18


def wait_until(is_done: Callable[[], object], deadline: float, pause: float = 0.2) -> bool:
    while time.monotonic() < deadline:
        with suppress(OSError, HTTPException, subprocess.SubprocessError):
            if is_done():
                return True
        time.sleep(pause)
    return False


@cache
def load_identity(authority: str, client: str) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=TLS / authority)
    context.load_cert_chain(TLS / f'{client}.crt', TLS / f'{client}.key')
    return context


def connect(port: int, authority: str, client: str) -> HTTPConnection:
    return HTTPSConnection('127.0.0.1', port, timeout=5, context=load_identity(authority, client))


def nft(rules: str) -> None:
    subprocess.run(['nft', '-f', '-'], input=rules, text=True, check=False, timeout=10)


@contextmanager
def holding_connections(ports: list[int]) -> Iterator[None]:
    """Drops this machine's own attempts to connect, which the kernel repeats every second. Before Linux 6.5 it would back off."""
    if not ports or not LINEAR_TIMEOUTS.exists():
        yield
        return
    former = LINEAR_TIMEOUTS.read_text()
    try:
        LINEAR_TIMEOUTS.write_text('60')
        nft(f"""table {TABLE} {{
          set held {{ type inet_service; timeout {LONGEST_SECONDS}s; elements = {{ {', '.join(map(str, ports))} }}; }}
          chain output {{
            type filter hook output priority raw
            ip saddr 127.0.0.1 ip daddr 127.0.0.1 tcp dport @held tcp flags == syn drop
          }}
        }}""")
        yield
    finally:
        nft(f'delete table {TABLE}')
        LINEAR_TIMEOUTS.write_text(former)


def release(port: int) -> None:
    nft(f'delete element {TABLE} held {{ {port} }}')


def is_listening(port: int) -> bool:
    """Asks from an address whose connections are not held."""
    with socket.socket() as probe:
        probe.bind(('127.0.0.2', 0))
        probe.settimeout(1)
        return probe.connect_ex(('127.0.0.1', port)) == 0


def to_varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + to_varint(number >> 7)


def call_election(peer: HTTPConnection, member: int, cluster: str) -> None:
    """Sends Raft's MsgTimeoutNow, as a leader does to hand over (etcd-io/raft, raftpb/raft.proto). A leader ignores it."""
    message = b'\x08\x0e\x10' + to_varint(member)
    peer.request('POST', '/raft', message, {'X-Etcd-Cluster-ID': cluster, 'X-Server-Version': '3.5.0'})
    peer.getresponse().read()


def seek_vote(peer: HTTPConnection) -> bool:
    """Whether this server's member is a voter. If it is alone, it needs no election timeout, which is 5 s.

    RKE2 promotes a learner only every 15 s (k3s, pkg/etcd/etcd.go, manageLearners). etcd refuses until the learner has caught up.
    """
    peer.request('GET', '/members')
    response = peer.getresponse()
    members = json.loads(response.read())
    if len(members) == 1:
        call_election(peer, members[0]['id'], response.headers['X-Etcd-Cluster-ID'])
        return True
    name = (DATA / 'server/db/etcd/name').read_text()
    # Until a new member has published its address, it doesn't know that it is a learner.
    own = next((one for one in members if one.get('name') == name and one.get('clientURLs')), None)
    if own and own.get('isLearner'):
        peer.request('POST', f'/members/promote/{own["id"]}')
        response = peer.getresponse()
        response.read()
        return response.status == 200
    return own is not None


def serve_etcd(port: int, deadline: float) -> None:
    """RKE2 tests etcd every 5 s, and fails a learner."""

    def ask() -> bool:
        if not is_listening(port + 1):
            return False
        if port == TEMPORARY_ETCD_PORT:
            peer = HTTPConnection('127.0.0.1', port + 1, timeout=5)
        else:
            peer = connect(port + 1, 'etcd/peer-ca.crt', 'etcd/peer-server-client')
        with closing(peer):
            return seek_vote(peer)

    try:
        if wait_until(lambda: is_listening(port + 1), deadline):
            wait_until(ask, time.monotonic() + HOLD_SECONDS)
    finally:
        release(port)
    # While it replays its log, a member ignores the call, and may list members that a reset has removed.
    wait_until(lambda: ask() and False, time.monotonic() + 2)


def serve_api(deadline: float) -> None:
    """The kubelet would back off for up to a minute before it takes up any pod."""
    if wait_until((MANIFESTS / 'kube-apiserver.yaml').exists, deadline):
        wait_until(lambda: is_listening(API_PORT), time.monotonic() + HOLD_SECONDS)
    release(API_PORT)


def is_api_ready() -> bool:
    if not is_listening(API_PORT):
        return False
    with closing(connect(API_PORT, 'server-ca.crt', 'client-admin')) as api:
        api.request('GET', '/readyz')
        return api.getresponse().status == 200


def crictl(*words: str) -> str:
    command = [str(DATA / 'bin/crictl'), '--runtime-endpoint', f'unix://{CONTAINERD}', '--timeout=5s', *words]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def read_uid(component: str) -> str | None:
    """None while RKE2 has not written the pod's manifest."""
    with suppress(FileNotFoundError):
        found = re.search(r'^  uid: "?(\w+)', (MANIFESTS / f'{component}.yaml').read_text(), re.M)
        return found[1] if found else None
    return None


def sync_static_pods() -> bool:
    """Deletes the outdated sandboxes of etcd and the API server. Returns whether both pods are current.

    RKE2 would do that before a pause of 20 s. After a reboot it may keep the stopped sandbox and delete the running one, again and again.
    """
    sandboxes = json.loads(crictl('pods', '--label', 'tier=control-plane', '--output', 'json'))['items']
    uids = {component: read_uid(component) for component in ('etcd', 'kube-apiserver')}
    current = 0
    for sandbox in sandboxes:
        component = sandbox['labels'].get('component')
        if component not in uids:
            continue
        if sandbox['state'] != 'SANDBOX_READY' or uids[component] not in (None, sandbox['metadata']['uid']):
            crictl('rmp', '--force', sandbox['id'])
        elif uids[component]:
            current += 1
    return current == len(uids)


def accept_rke2(listener: socket.socket) -> tuple[socket.socket, int]:
    while True:
        client, _ = listener.accept()
        pid, _, _ = struct.unpack('3i', client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
        with suppress(OSError):
            if Path(f'/proc/{pid}/comm').read_text() == 'rke2\n':
                return client, pid
        client.close()


def slow_down_until_api(rke2: int) -> None:
    """RKE2 waits for its API in a busy loop, which takes the processor from the API server (k3s, pkg/etcd/snapshot.go, reconcileSnapshotData)."""
    deadline = time.monotonic() + LONGEST_SECONDS

    def is_waiting() -> bool:
        # The kubelet is RKE2's last child, and must not inherit the priority.
        pgrep = ['pgrep', '--parent', str(rke2), '--exact', 'kubelet']
        return (MANIFESTS / 'kube-apiserver.yaml').exists() and bool(subprocess.check_output(pgrep))

    if not wait_until(is_waiting, deadline, pause=0.5):
        return
    try:
        for thread in os.listdir(f'/proc/{rke2}/task'):
            os.setpriority(os.PRIO_PROCESS, int(thread), 10)
        wait_until(is_api_ready, deadline, pause=0.5)
    finally:
        with suppress(ProcessLookupError):
            os.setpriority(os.PRIO_PGRP, rke2, 0)


def relay(one: socket.socket, other: socket.socket) -> None:
    while readable := select.select([one, other], [], [], HOLD_SECONDS)[0]:
        for source in readable:
            data = source.recv(65536)
            if not data:
                return
            (other if source is one else one).sendall(data)


def is_containerd_up() -> bool:
    with socket.socket(socket.AF_UNIX) as probe:
        return probe.connect_ex(str(CONTAINERD)) == 0


def listen_as_containerd() -> socket.socket:
    """containerd replaces the file with its own, so only the first request arrives here."""
    CONTAINERD.parent.mkdir(parents=True, exist_ok=True)
    CONTAINERD.unlink(missing_ok=True)
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(str(CONTAINERD))
    listener.listen()
    listener.settimeout(LONGEST_SECONDS)
    return listener


def serve_containerd(client: socket.socket) -> None:
    """RKE2 asks containerd for its static pods before it has started containerd.

    That fails, and RKE2 holds back its controllers until it asks again 20 s later (rancher/rke2, pkg/executor/staticpod/spw.go).
    """
    deadline = time.monotonic() + HOLD_SECONDS
    with client, socket.socket(socket.AF_UNIX) as containerd:
        wait_until(lambda: is_containerd_up() and crictl('version'), deadline)
        # An agent, and a server that has yet to join, have no pods to wait for.
        if (MANIFESTS / 'etcd.yaml').exists():
            wait_until(lambda: sync_static_pods() or True, deadline)
            wait_until(lambda: is_api_ready() and sync_static_pods(), deadline)
        with suppress(ConnectionError):
            containerd.connect(str(CONTAINERD))
            relay(client, containerd)


def serve_rke2(listener: socket.socket, role: str) -> None:
    with listener:
        client, pid = accept_rke2(listener)
    thread = start(serve_containerd, client)
    if role == 'server':
        slow_down_until_api(pid)
    thread.join()


def start(work: Callable[..., None], *arguments: object) -> threading.Thread:
    thread = threading.Thread(target=work, args=arguments, daemon=True)
    thread.start()
    return thread


def main(role: str, on_ready: Callable[[], None]) -> None:
    deadline = time.monotonic() + LONGEST_SECONDS
    has_data = (DATA / 'server/db/etcd/member').is_dir()
    is_held = {
        ETCD_PORT: role == 'server',
        TEMPORARY_ETCD_PORT: role == 'server' and has_data,
        # A kubelet with volumes of earlier pods needs the refusal, to go on without the API.
        API_PORT: role == 'server' and not has_data,
    }
    ports = [port for port in is_held if is_held[port] and not is_listening(port)]
    with holding_connections(ports):
        threads = []
        if not is_containerd_up():
            threads.append(start(serve_rke2, listen_as_containerd(), role))
        if ETCD_PORT in ports:
            threads.append(start(serve_etcd, ETCD_PORT, deadline))
        if API_PORT in ports:
            threads.append(start(serve_api, deadline))
        # Not awaited: a server that reaches another one starts no temporary etcd.
        if TEMPORARY_ETCD_PORT in ports:
            start(serve_etcd, TEMPORARY_ETCD_PORT, deadline)
        on_ready()
        for thread in threads:
            thread.join()


if __name__ == '__main__':
    is_ready, ready = os.pipe()
    if os.fork():
        os.close(ready)
        os.read(is_ready, 1)
        sys.exit()
    # When RKE2 ends, its unit sends this signal.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    with open('/run/skip-waits.log', 'a') as log:
        os.dup2(log.fileno(), 1)
        os.dup2(log.fileno(), 2)
        # The run for the former start may still be undoing its changes.
        fcntl.flock(log, fcntl.LOCK_EX)
        main(sys.argv[1], lambda: os.close(ready))
