"""Receives a file from the runner through a port session."""

from __future__ import annotations

import gzip
import socket
from io import BufferedIOBase

WAIT_SECONDS = 120


def receive(port: int) -> BufferedIOBase:
    """Accepts one connection on a loopback port, and returns its unpacked stream. Raises OSError if the runner is silent for too long."""
    with socket.socket() as server:
        server.settimeout(WAIT_SECONDS)
        server.bind(('127.0.0.1', port))
        server.listen(1)
        connection, _ = server.accept()
    connection.settimeout(WAIT_SECONDS)
    connection.sendall(b'ready')
    return gzip.GzipFile(fileobj=connection.makefile('rb'), mode='rb')
