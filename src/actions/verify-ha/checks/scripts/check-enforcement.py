"""Finds out whether this node keeps its test pod from a port that a policy denies."""

from __future__ import annotations

import socket
import time

from lib import netns, node

# Cilium applies a policy within a second.
WITHIN_SECONDS = 6


def reaches(setting: str, seconds: float) -> bool:
    try:
        socket.create_connection((node.setting('TARGET'), int(node.setting(setting))), seconds).close()
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return True


with netns.inside(netns.find_pod(node.setting('NAMESPACE'), node.setting('ADDRESSES').split()).network):
    started = time.monotonic()
    allowed = reaches('ALLOWED_PORT', 4)
    # On a slow link, a short silence proves nothing.
    patience = min(0.5 + 3 * (time.monotonic() - started), 4)
    denied = allowed and reaches('DENIED_PORT', patience)
    while denied and time.monotonic() - started < WITHIN_SECONDS:
        time.sleep(0.5)
        # Long enough for TCP to repeat a lost packet.
        denied = reaches('DENIED_PORT', 2)
node.answer({'allowed': allowed, 'denied': denied, 'end': True})
