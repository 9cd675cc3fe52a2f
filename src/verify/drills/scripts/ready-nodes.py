"""Waits at most WITHIN seconds until Kubernetes counts WANTED of NODES as Ready. Answers with their count."""

from __future__ import annotations

import time

from lib import kube, node, pages


def count_ready() -> int:
    return sum(
        kube.is_ready(pages.get(f'/api/v1/nodes/{name}', 10)) for name in node.setting('NODES').split()
    )


deadline = time.monotonic() + int(node.setting('WITHIN'))
ready = count_ready()
while ready != int(node.setting('WANTED')) and time.monotonic() < deadline:
    time.sleep(1)
    ready = count_ready()
node.answer({'ready': ready, 'end': True})
