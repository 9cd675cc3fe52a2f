"""Tries single connections. A probe returns if it works, and otherwise raises OSError with the reason."""

from __future__ import annotations

import errno
import os
import re
import socket
import ssl
import time
from collections.abc import Callable
from http.client import HTTPException
from typing import Tuple

from lib import netns

Target = Tuple[str, int]

# The longest silence. TCP sends a lost SYN again after a second.
SECONDS = 2.0
# A path has failed if no attempt succeeds for this long: weak links lose packets, and a new Service takes a moment.
PATIENCE_SECONDS = 5.0
NO_ANSWER = 'no answer'


def describe(error: Exception, longest: int = 240) -> str:
    if isinstance(error, socket.timeout):
        return NO_ANSWER
    if isinstance(error, OSError) and error.errno and not isinstance(error, ssl.SSLError):
        return os.strerror(error.errno).lower()
    return re.sub(r'^\[SSL.*?\] | \(_ssl.*', '', str(error))[:longest] or type(error).__name__


def fault_of(probe: Callable[[], object], *, once: bool = False, longest: int = 240) -> str:
    """Why a probe keeps failing; empty as soon as it succeeds."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while True:
        try:
            probe()
            return ''
        except (OSError, ValueError, HTTPException) as error:
            if once or time.monotonic() > deadline:
                return describe(error, longest)
        time.sleep(SECONDS / 8)


def repeat(probe: Callable[[], object]) -> None:
    """A Service chooses an endpoint for each connection, and a bond chooses a link. Stops early on a slow link."""
    deadline = time.monotonic() + SECONDS / 2
    for _ in range(20):
        probe()
        if time.monotonic() > deadline:
            return


def connect(target: Target) -> None:
    socket.create_connection(target, SECONDS).close()


def exchange(target: Target, datagram: bytes) -> bytes:
    """The answer to a datagram. It is repeated on the same socket, so a Service keeps its endpoint."""
    with socket.socket(netns.family_of(target[0]), socket.SOCK_DGRAM) as connection:
        connection.settimeout(SECONDS / 4)
        connection.connect(target)
        for _ in range(4):
            try:
                connection.send(datagram)
                return connection.recv(65536)
            except OSError as error:
                # After a router's "fragmentation needed", the kernel splits the next one.
                if not isinstance(error, socket.timeout) and error.errno != errno.EMSGSIZE:
                    raise
    raise socket.timeout


def echo_udp(target: Target, packet_bytes: int = 100) -> None:
    """Sends a test pod a packet of this size, with its headers, and expects it back."""
    datagram = b'?' * (packet_bytes - (48 if ':' in target[0] else 28))
    if exchange(target, datagram) != b'!' + datagram[1:]:
        raise OSError('the answer was altered')


def echo_tcp(target: Target, size: int = 0) -> None:
    """Sends a test pod about so many bytes, and expects as many back."""
    request = b'GET / HTTP/1.0\r\nPadding: ' + b'x' * size + b'\r\n\r\n'
    with socket.create_connection(target, SECONDS) as connection, connection.makefile('rb') as stream:
        connection.sendall(request)
        if not stream.read(len(request) + 1000).endswith(b'!' * len(request)):
            raise OSError('the answer was cut off, or came from another program')
