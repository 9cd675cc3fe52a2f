"""Connects test pods on this node with one another, until the result is what their network policy says."""

from __future__ import annotations

import json
import socket
import time
from concurrent.futures import ThreadPoolExecutor

from lib import netns, node

# On one machine, a connection takes less than a millisecond.
CONNECT_SECONDS = 0.5
# Cilium applies a policy within a second.
WITHIN_SECONDS = 6


def connects(route: list[str]) -> bool:
    source, target = (netns.find_pod(node.setting('NAMESPACE'), [address]) for address in route)
    with netns.inside(target.network), netns.listen(target.address, 0) as listener, netns.inside(
        source.network
    ):
        try:
            socket.create_connection(listener.getsockname()[:2], CONNECT_SECONDS).close()
        except OSError:
            return False
    return True


deadline = time.monotonic() + WITHIN_SECONDS
with ThreadPoolExecutor(3) as pool:
    while True:
        connected = list(pool.map(connects, json.loads(node.setting('ROUTES'))))
        if connected == json.loads(node.setting('ALLOWED')) or time.monotonic() > deadline:
            break
        time.sleep(0.2)
node.answer({'connected': connected, 'end': True})
