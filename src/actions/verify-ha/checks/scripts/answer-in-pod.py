"""Leaves a process in the network of this node's test pod that answers probes, until the pod is gone."""

from __future__ import annotations

import errno
import os
import socket
import threading
import time
from contextlib import suppress
from pathlib import Path

from lib import daemon, netns, node

PORT = int(node.setting('PORT'))
MAX_REQUEST = 100_000
NOBODY = 65534
IP_MTU, IPV6_MTU = 14, 24


def answer_request(connection: socket.socket) -> None:
    """In HTTP, which the API server's proxy needs. The body is as long as the request."""
    with suppress(OSError), connection:
        connection.settimeout(10)
        request = b''
        while not request.endswith(b'\r\n\r\n'):
            part = connection.recv(MAX_REQUEST)
            if not part or len(request) > MAX_REQUEST:
                return
            request += part
        connection.sendall(b'HTTP/1.0 200 OK\r\n\r\n' + b'!' * len(request))


def serve_tcp(listener: socket.socket) -> None:
    while True:
        with suppress(OSError, RuntimeError):
            threading.Thread(target=answer_request, args=listener.accept()[:1], daemon=True).start()


def serve_udp(listener: socket.socket) -> None:
    while True:
        with suppress(OSError):
            datagram, sender = listener.recvfrom(65536)
            # An answer is never answered, so two pods can't keep each other busy.
            if datagram.startswith(b'?'):
                listener.sendto(b'!' + datagram[1:], sender)


def serve(address: str) -> None:
    """Returns once the ports are open. Raises OSError."""
    tcp, udp = netns.listen(address, PORT), socket.socket(netns.family_of(address), socket.SOCK_DGRAM)
    udp.bind((address, PORT))
    if daemon.fork():
        return
    try:
        with suppress(OSError):
            os.setgroups([])
            os.setgid(NOBODY)
            os.setuid(NOBODY)
        for work, listener in (serve_tcp, tcp), (serve_udp, udp):
            threading.Thread(target=work, args=[listener], daemon=True).start()
        for _ in range(int(node.setting('LIFETIME'))):
            # This raises as soon as the pod's interface has been deleted.
            with netns.route_to(address):
                time.sleep(1)
    finally:
        os._exit(0)


def read_mtu(address: str) -> int:
    """Of the default route, where Cilium allows for its tunnel. The addresses are reserved for documentation."""
    if ':' in address:
        with netns.route_to('2001:db8::1') as route:
            return route.getsockopt(socket.IPPROTO_IPV6, IPV6_MTU)
    with netns.route_to('192.0.2.1') as route:
        return route.getsockopt(socket.IPPROTO_IP, IP_MTU)


pod = netns.find_pod(node.setting('NAMESPACE'), node.setting('ADDRESSES').split())
with netns.inside(pod.network):
    with suppress(OSError):
        Path('/proc/sys/net/ipv4/ip_local_port_range').write_text(' '.join(map(str, netns.OWN_PORTS)))
    try:
        serve(pod.address)
    except OSError as error:
        # The process of an earlier round still answers.
        if error.errno != errno.EADDRINUSE:
            raise
    node.answer({'mtu': read_mtu(pod.address), 'hasContainer': bool(pod.root), 'end': True})
