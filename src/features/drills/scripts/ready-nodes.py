"""Waits at most WITHIN seconds until Kubernetes counts WANTED of NODES as Ready. Answers with their count."""

from __future__ import annotations

from lib import kube, node, pages, wait


def count_ready() -> int:
    return sum(
        kube.is_ready(pages.get(f'/api/v1/nodes/{name}', 10)) for name in node.setting('NODES').split()
    )


ready = wait.poll(count_ready, lambda count: count == int(node.setting('WANTED')), 1)
node.answer({'ready': ready, 'end': True})
