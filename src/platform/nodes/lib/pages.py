"""Reads long lists from the API."""

from __future__ import annotations

from typing import Callable, Iterator
from urllib.parse import quote

from lib import kube


def items(path: str, seconds_left: Callable[[], int]) -> Iterator[kube.Object]:
    """In pages, so that a large cluster does not fill the server's memory. Raises KubeError."""
    after = ''
    while True:
        page = kube.get(f'{path}?limit=500' + (after and f'&continue={quote(after)}'), seconds_left())
        yield from page.get('items') or []
        after = page.get('metadata', {}).get('continue')
        if not after:
            return
