"""Waits at most WITHIN seconds until the API servers at ADDRESSES are ready, and NODES too."""

from __future__ import annotations

from lib import kube, node, pages, wait, web


def find_missing() -> list[str]:
    """Only the first, so that each poll is about one request."""
    for address in node.setting('ADDRESSES').split():
        response = web.fetch(6443, '/readyz', web.ADMINISTRATOR, seconds=5, host=address)
        if response.status != 200:
            return [f'the API at {address} is not ready']
    for name in node.setting('NODES').split():
        if not kube.is_ready(pages.get(f'/api/v1/nodes/{name}', 10)):
            return [f'{name} is not Ready']
    return []


wait.answer_missing(find_missing)
