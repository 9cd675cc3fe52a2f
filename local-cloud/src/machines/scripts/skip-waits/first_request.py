"""Keeps RKE2's first request to containerd waiting until the answer lets RKE2 go on."""

from __future__ import annotations

import select
import socket
import struct
import time
from contextlib import suppress
from pathlib import Path

from sandboxes import CONTAINERD, crictl, sync_static_pods
from server import MANIFESTS, is_api_ready
from waiting import HOLD_SECONDS, LONGEST_SECONDS, NOT_READY, wait_until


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


def accept_rke2(listener: socket.socket) -> socket.socket:
    while True:
        client, _ = listener.accept()
        pid, _, _ = struct.unpack('3i', client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
        with suppress(OSError):
            if Path(f'/proc/{pid}/comm').read_text() == 'rke2\n':
                return client
        client.close()


def relay(one: socket.socket, other: socket.socket) -> None:
    while readable := select.select([one, other], [], [], HOLD_SECONDS)[0]:
        for source in readable:
            data = source.recv(65536)
            if not data:
                return
            (other if source is one else one).sendall(data)


def serve_containerd(client: socket.socket) -> None:
    """RKE2 asks containerd for its static pods before it has started containerd.

    That fails, and RKE2 holds back its controllers until it asks again 20 s later (rancher/rke2, pkg/executor/staticpod/spw.go).
    """
    deadline = time.monotonic() + HOLD_SECONDS
    with client, socket.socket(socket.AF_UNIX) as containerd:
        wait_until(lambda: is_containerd_up() and crictl('version'), deadline)
        # An agent, and a server that has yet to join, have no pods to wait for.
        if (MANIFESTS / 'etcd.yaml').exists():
            with suppress(*NOT_READY):
                sync_static_pods()
            wait_until(lambda: is_api_ready() and sync_static_pods(), deadline)
        with suppress(ConnectionError):
            containerd.connect(str(CONTAINERD))
            relay(client, containerd)
