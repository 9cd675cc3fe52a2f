"""Spares RKE2 the fixed pauses of its start. Runs before each start, and goes on in the background.

RKE2 and the kubelet pause for 5 to 30 s after a request that came too early. Like socket activation, this keeps such requests waiting
until they can succeed. It ends with the start, and undoes its changes. If anything here fails, RKE2 starts as usual.

The argument is `server` or `agent`.
"""

from __future__ import annotations

import fcntl
import os
import signal
import socket
import sys
import threading
import time
from collections.abc import Callable

from busy_loop import let_api_go_first
from connections import holding_connections, release
from first_request import accept_rke2, is_containerd_up, listen_as_containerd, serve_containerd
from server import API_PORT, DATA, ETCD_PORT, MANIFESTS, is_listening
from vote import serve_etcd
from waiting import HOLD_SECONDS, LONGEST_SECONDS, wait_until


def serve_api(deadline: float) -> None:
    """The kubelet would back off for up to a minute before it takes up any pod."""
    if wait_until((MANIFESTS / 'kube-apiserver.yaml').exists, deadline):
        wait_until(lambda: is_listening(API_PORT), time.monotonic() + HOLD_SECONDS)
    release(API_PORT)


def serve_rke2(listener: socket.socket) -> None:
    try:
        with listener:
            client = accept_rke2(listener)
    except socket.timeout:
        # RKE2 is still waiting for a server, and will then start as usual.
        return
    serve_containerd(client)


def start(work: Callable[..., None], *arguments: object) -> threading.Thread:
    thread = threading.Thread(target=work, args=arguments, daemon=True)
    thread.start()
    return thread


def main(role: str, on_ready: Callable[[], None]) -> None:
    deadline = time.monotonic() + LONGEST_SECONDS
    has_data = (DATA / 'server/db/etcd/member').is_dir()
    is_held = {
        ETCD_PORT: role == 'server',
        # A kubelet with volumes of earlier pods needs the refusal, to go on without the API.
        API_PORT: role == 'server' and not has_data,
    }
    ports = [port for port in is_held if is_held[port] and not is_listening(port)]
    with holding_connections(ports):
        threads = []
        if not is_containerd_up():
            threads.append(start(serve_rke2, listen_as_containerd()))
        if ETCD_PORT in ports:
            threads.append(start(serve_etcd, deadline))
        if API_PORT in ports:
            threads.append(start(serve_api, deadline))
        on_ready()
        yielding = [start(let_api_go_first)] if role == 'server' else []
        for thread in threads:
            thread.join()
    for thread in yielding:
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
