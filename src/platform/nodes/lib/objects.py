"""The objects of Kubernetes in this server's etcd. Whatever calls etcd raises EtcdError."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterator, Mapping
from typing import Any

from lib import etcd


def call_with_keys(path: str, **request: object) -> dict[str, Any]:
    """Calls etcd with `key` and `range_end` as plain text."""
    for name in {'key', 'range_end'} & set(request):
        request[name] = base64.b64encode(str(request[name]).encode()).decode()
    return etcd.call(path, request, seconds=60)


def current_revision() -> int:
    """Needs a quorum, so a member that is cut off does not pass its old data for current."""
    return int(call_with_keys('kv/range', key='/')['header']['revision'])


def hex_hash(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def read_objects(revision: int) -> Iterator[tuple[str, bytes]]:
    """The key and the stored value of each object at a revision."""
    start = '/registry/'
    while True:
        page = call_with_keys('kv/range', key=start, range_end='/registry0', revision=revision, limit=500)
        for item in page.get('kvs', []):
            key = base64.b64decode(item['key']).decode()
            start = key + '\0'
            yield key, base64.b64decode(item.get('value', ''))
        if not page.get('more'):
            return


def list_objects(revision: int) -> dict[str, str]:
    """The hash of each object at a revision, by its key."""
    return {key: hex_hash(value) for key, value in read_objects(revision)}


def kind_of(key: str) -> str:
    parts = key.split('/')
    return parts[3] + '.' + parts[2] if '.' in parts[2] else {'minions': 'nodes'}.get(parts[2], parts[2])


def summarize(objects: Mapping[str, str]) -> dict[str, dict[str, Any]]:
    """The same as snapshot-content.ts computes from a file."""
    kinds: dict[str, list[str]] = {}
    for key, value in objects.items():
        kinds.setdefault(kind_of(key), []).append(hex_hash(f'{key} {value}'.encode()))
    return {
        kind: {'count': len(hashes), 'hash': hex_hash(''.join(sorted(hashes)).encode())[:16]}
        for kind, hashes in kinds.items()
    }
