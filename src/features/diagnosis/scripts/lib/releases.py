"""Reads the revisions of Helm's releases from their Secrets. Values and manifests never leave the server."""

from __future__ import annotations

import base64
import gzip
import io
import json
import zlib
from contextlib import suppress

from lib import kube, redaction, snapshot

PATH = '/api/v1/secrets?labelSelector=owner%3Dhelm'
CHUNK = 1000000
MAX_CHUNKS = 64
MAX_HOOKS = 50


def _decode(secret: kube.Object) -> tuple[str, list[kube.Object]]:
    """The description and the hooks; empty if the Secret has another format.

    Helm stores gzipped JSON in base64 (pkg/storage/driver). The chart and the manifest may have many
    megabytes, and lie between these two fields, so only both ends are parsed.
    """
    description, hooks = '', []
    with suppress(LookupError, ValueError, TypeError, AttributeError, OSError, EOFError, zlib.error):
        file = gzip.GzipFile(
            fileobj=io.BytesIO(base64.b64decode(base64.b64decode(secret['data']['release'])))
        )
        tail = file.read(CHUNK)
        info = tail.partition(b'"info":')[2].partition(b',"chart":{"metadata"')[0].decode(errors='replace')
        description = str(json.JSONDecoder().raw_decode(info)[0].get('description', ''))
        for _, chunk in zip(range(MAX_CHUNKS), iter(lambda: file.read(CHUNK), b'')):
            tail = tail[-CHUNK:] + chunk
        hooks = [
            {
                'kind': str(hook.get('kind', '')),
                'name': str(hook.get('name', '')),
                'events': [str(event) for event in hook.get('events') or []],
                'phase': str(hook.get('last_run', {}).get('phase', '')),
            }
            # This is no JSON if the key is one of the user's values.
            for hook in json.loads(b'{' + tail[tail.rindex(b'"hooks":[') :])['hooks']
        ]
    return description, sorted(hooks, key=lambda hook: hook['phase'] == 'Succeeded')[:MAX_HOOKS]


def _number(label: str) -> int:
    return int(label) if label.isdecimal() else 0


def reduce(secret: kube.Object) -> kube.Object:
    """With only the Secret's metadata, it has no message and no hooks."""
    metadata = secret['metadata']
    labels, created = metadata.get('labels', {}), snapshot.seconds(metadata.get('creationTimestamp'))
    # Helm's own times are by the runner's clock.
    writes = [snapshot.seconds(entry.get('time')) for entry in metadata.get('managedFields') or []]
    description, hooks = _decode(secret)
    return {
        **snapshot.named(secret),
        'name': labels.get('name', ''),
        'revision': _number(labels.get('version', '')),
        'status': labels.get('status', ''),
        'message': redaction.without_objects(description),
        'startedAt': created,
        'changedAt': max(writes or [created, _number(labels.get('modifiedAt', ''))]),
        'hooks': hooks,
    }


def choose(secrets: list[kube.Object]) -> list[kube.Object]:
    """Those of the last two revisions of each release: first of what is not deployed, then the newest."""
    pairs = sorted(((reduce(secret), secret) for secret in secrets), key=lambda pair: -pair[0]['revision'])
    by_name: dict[tuple[str, str], tuple[kube.Object, list[kube.Object]]] = {}
    for release, secret in pairs:
        by_name.setdefault((release['namespace'], release['name']), (release, []))[1].append(secret)
    ordered = sorted(
        by_name.values(), key=lambda pair: (pair[0]['status'] == 'deployed', -pair[0]['changedAt'])
    )
    return [
        secret
        for last, revisions in ordered
        if (last['namespace'], last['name'][:5], last['status']) != ('kube-system', 'rke2-', 'deployed')
        for secret in revisions[:2]
    ]
