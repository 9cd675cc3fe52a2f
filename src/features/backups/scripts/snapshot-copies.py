"""Answers with what RKE2 has recorded about the copies in S3 of this server's snapshots, which are in DIRECTORY.

RKE2 reports success even if an upload fails. Only an ETCDSnapshotFile tells (k3s-io/k3s, pkg/etcd/snapshot.go).
"""

from __future__ import annotations

import time
from pathlib import Path

from lib import kube, node, pages

RECORDS = '/apis/k3s.cattle.io/v1/etcdsnapshotfiles'
CONFIG = Path('/etc/rancher/rke2')


def age_of(record: kube.Object) -> int:
    return round(time.time() - kube.parse_time(record['status'].get('creationTime')))


def describe_copy(record: kube.Object) -> kube.Object:
    spec = record['spec']
    return {'name': spec['snapshotName'], 'place': spec['location'][:400], 'ageSeconds': age_of(record)}


def describe_failure(record: kube.Object) -> kube.Object:
    error = record['status'].get('error') or {}
    return {'error': (error.get('message') or 'no reason is recorded')[:400], 'ageSeconds': age_of(record)}


def read_attempts() -> list[kube.Object]:
    """The newest comes first. The records also list the files of other servers and clusters in that folder."""
    names = {file.name for file in Path(node.setting('DIRECTORY')).glob('*')}
    attempts = [
        record
        for record in pages.each(RECORDS, 10, missing_ok=True)
        if 's3' in record['spec'] and record['spec']['snapshotName'] in names and record.get('status')
    ]
    return sorted(attempts, key=age_of)


try:
    attempts = read_attempts()
except kube.KubeError as error:
    node.fail(f'the API does not answer: {error}')
arrived = [record for record in attempts if record['status'].get('readyToUse')]
changed = max(file.stat().st_mtime for file in [*CONFIG.glob('config.yaml'), *CONFIG.glob('config.yaml.d/*')])
node.answer(
    {
        'arrived': describe_copy(arrived[0]) if arrived else None,
        'failed': describe_failure(attempts[0]) if attempts[:1] != arrived[:1] else None,
        'settingsAgeSeconds': round(time.time() - changed),
        'end': True,
    }
)
