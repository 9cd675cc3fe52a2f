"""Reads snapshots of etcd."""

from __future__ import annotations

import os
import shutil
import zipfile
from typing import IO


def copy_database(source: IO[bytes], target: IO[bytes]) -> None:
    """Copies an open snapshot. With etcd-snapshot-compress it is the only file of a ZIP archive."""
    source.seek(0)
    is_zip = source.read(2) == b'PK'
    source.seek(0)
    if is_zip:
        archive = zipfile.ZipFile(source)
        source = archive.open(archive.namelist()[0])
    shutil.copyfileobj(source, target)
    target.flush()
    os.fsync(target.fileno())
    target.seek(0)
