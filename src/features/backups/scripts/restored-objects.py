"""`adopt` runs once when the restored etcd starts, `compare` when the cluster is complete, and `digest` on each of its servers."""

from __future__ import annotations

import base64
import gzip
import json
import re
import sys
import time
from typing import Any

from lib import etcd, files, kube, node, objects

RECORD = node.OWN_DATA / 'restore/record.json'
# What Kubernetes and RKE2 delete by themselves, with the old machines or over time.
TRANSIENT = re.compile(
    r'/registry/([^/]+\.[^/]+/)?(minions|csinodes|pods|events|leases|masterleases|peerserverleases|jobs|replicasets|controllerrevisions'
    r'|endpointslices|volumeattachments|certificatesigningrequests|etcdsnapshotfiles|cilium(nodes|endpoints|identities))/'
    r'|/registry/secrets/kube-system/(sh\.helm\.release\.|.*\.node-password\.rke2$)'
)
# The second group is the namespace. A kind may have its API group before it, and Services have one more part.
NAMESPACED = re.compile(r'/registry/([^/]+\.[^/]+/[^/]+|services/[^/]+|[^/.]+)/([^/]+)/[^/]+$')
PROTOBUF = b'k8s\0'


def read_varint(data: bytes, at: int) -> tuple[int, int]:
    """A number of protobuf, and the position after it."""
    number = shift = 0
    while data[at] & 0x80:
        number |= (data[at] & 0x7F) << shift
        at, shift = at + 1, shift + 7
    return number | data[at] << shift, at + 1


def read_field(message: bytes, wanted: int) -> bytes:
    """A message within a message of protobuf; empty if there is none. Kubernetes uses only the wire types 0 and 2 in metadata."""
    at = 0
    while at < len(message):
        tag, at = read_varint(message, at)
        number, at = read_varint(message, at)
        if tag & 7 == 2:
            if tag >> 3 == wanted:
                return message[at : at + number]
            at += number
    return b''


def is_deleting(value: bytes) -> bool:
    """Whether a stored object has a deletionTimestamp. That of an encrypted object can't be read."""
    try:
        if value.startswith(PROTOBUF):
            # Unknown.raw, its metadata, and ObjectMeta.deletionTimestamp: see generated.proto in k8s.io/apimachinery.
            return bool(read_field(read_field(read_field(value[len(PROTOBUF) :], 2), 1), 9))
        return b'"deletionTimestamp"' in value and bool(
            json.loads(value)['metadata'].get('deletionTimestamp')
        )
    except (ValueError, LookupError):
        return False


def await_etcd() -> None:
    deadline = time.monotonic() + 600
    while True:
        try:
            objects.current_revision()
            return
        except etcd.EtcdError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)


def adopt() -> None:
    """At once, as Kubernetes compacts the snapshot's revision away within minutes."""
    source = json.loads(gzip.decompress(base64.b64decode(node.setting('SOURCE'))))
    await_etcd()
    hashes, deleting = {}, []
    for key, value in objects.read_objects(source['revision']):
        hashes[key] = objects.hex_hash(value)
        if is_deleting(value):
            deleting.append(key)
    files.write_json(RECORD, dict(source, objects=hashes, deleting=deleting))
    # Not through the API: its webhooks don't run yet, and finalizers would act on the original's machines.
    for name in [key.split('/')[-1] for key in hashes if objects.kind_of(key) == 'nodes']:
        objects.call_with_keys('kv/deleterange', key=f'/registry/minions/{name}')
        objects.call_with_keys(
            'kv/deleterange', key=f'/registry/secrets/kube-system/{name}.node-password.rke2'
        )
        print(name)
    # By these the original's API servers would count as this cluster's.
    for key in filter(re.compile('/leases/kube-system/apiserver-|^/registry/masterleases/').search, hashes):
        objects.call_with_keys('kv/deleterange', key=key)


def secrets_fault() -> str:
    """The API server lists Secrets only if it can decrypt all of them."""
    done = kube.run('get', 'secrets', '-A', seconds=120)
    return (done.stderr.strip()[-300:] or 'kubectl failed') if done.returncode else ''


def is_expected_loss(key: str, deleting: set[str]) -> bool:
    """Whether an object is transient, or was being deleted at the backup: by itself, or with its namespace."""
    namespaced = NAMESPACED.match(key)
    with_namespace = namespaced and f'/registry/namespaces/{namespaced[2]}' in deleting
    return bool(TRANSIENT.match(key) or key in deleting or with_namespace)


def judge_once(record: dict[str, Any], revision: int) -> None:
    """Notes what is gone when the restore ends. Whatever users delete later says nothing about the backup."""
    if 'gone' not in record:
        record['gone'] = sorted(set(record['objects']) - set(objects.list_objects(revision)))
        record.setdefault('endedAt', int(node.setting('NOW')))
        files.write_json(RECORD, record)


def compare() -> None:
    if not RECORD.exists():
        print('null')
        return
    record, revision = files.read_json(RECORD), objects.current_revision()
    judge_once(record, revision)
    listed, restored = record['kinds'], objects.summarize(record['objects'])
    none = {'count': 0, 'hash': ''}
    kinds = [
        {
            **listed.get(kind, none),
            'kind': kind,
            'restored': restored.get(kind, none)['count'],
            'same': listed.get(kind) == restored.get(kind),
        }
        for kind in sorted({*listed, *restored})
    ]
    deleting = set(record.get('deleting', []))
    missing = [
        re.sub('^/registry/', '', key) for key in record['gone'] if not is_expected_loss(key, deleting)
    ]
    # This answer has room for 24,000 characters.
    node.answer(
        {
            **record['about'],
            'endedAt': record['endedAt'],
            'revision': revision,
            'objects': len(record['objects']),
            'kindCount': len(kinds),
            'kinds': sorted(kinds, key=lambda kind: (kind['same'], -kind['count']))[:100],
            'volumes': listed.get('persistentvolumes', none)['count'],
            'replaced': len(record['gone']) - len(missing),
            'missingCount': len(missing),
            'missing': missing[:20],
            'secretsFault': secrets_fault(),
        }
    )


def digest() -> None:
    hashes = objects.list_objects(int(node.setting('REVISION')))
    print(json.dumps(objects.hex_hash(json.dumps(hashes, sort_keys=True).encode())))


try:
    {'adopt': adopt, 'compare': compare, 'digest': digest}[sys.argv[1]]()
except etcd.EtcdError as error:
    node.fail(str(error))
