"""Talks to the process of record-workloads.py that belongs to the job in the setting RECORDER."""

from __future__ import annotations

import json
import socket

from lib import kube, node

# In memory, so no save or image has it. The recorder ends when it is deleted.
SOCKET = f'/dev/shm/rke2-action-{node.setting("RECORDER")}.sock'
SECONDS = 5


def ask(request: kube.Object) -> kube.Object:
    """The lists that it answers with, and `since`. Empty if none runs. Raises OSError or ValueError."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(SECONDS)
        try:
            connection.connect(SOCKET)
        except (FileNotFoundError, ConnectionRefusedError):
            return {}
        connection.sendall(json.dumps(request).encode() + b'\n')
        with connection.makefile('rb') as lines:
            answer: kube.Object = json.loads(lines.readline())
            for name, item in map(json.loads, lines):
                answer.setdefault(name, []).append(item)
        return answer
