"""Gets the snapshot to restore: from S3, or from the runner through a port session. With neither, only says whether it is here."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import tempfile
from io import BufferedIOBase

from lib import database, encrypted_snapshot, presigned, tunnel

HOME = os.environ['OWN_DATA'] + '/restore/'
TARGET = HOME + os.environ['SHA256']


def store(stream: BufferedIOBase) -> None:
    with tempfile.TemporaryFile(dir=HOME) as received, tempfile.NamedTemporaryFile(dir=HOME) as file:
        shutil.copyfileobj(stream, received)
        # A download that breaks off raises nothing by itself.
        if getattr(stream, 'length', 0):
            raise OSError('the connection ended early')
        if encrypted_snapshot.is_encrypted(received):
            encrypted_snapshot.decrypt(os.environ['SNAPSHOT_KEY'], received, file)
            os.fsync(file.fileno())
            file.seek(0)
        else:
            database.copy_database(received, file)
        digest = hashlib.sha256()
        for block in iter(lambda: file.read(1 << 20), b''):
            digest.update(block)
        if digest.hexdigest() != os.environ['SHA256']:
            raise OSError('the downloaded snapshot differs from the one that was checked')
        if not os.path.exists(TARGET):
            os.link(file.name, TARGET)


os.makedirs(HOME, exist_ok=True)
if 'PORT' in os.environ:
    store(tunnel.receive(int(os.environ['PORT'])))
elif 'SNAPSHOT_URL' in os.environ:
    presigned.download(os.environ['SNAPSHOT_URL'], store)
print(json.dumps({'present': os.path.exists(TARGET)}))
