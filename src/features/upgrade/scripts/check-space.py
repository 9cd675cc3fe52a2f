"""Answers with the size of RKE2's release and the free space for another one. Lists no disk if VERSION is already downloaded."""

from __future__ import annotations

import shutil
from pathlib import Path

from lib import node

DOWNLOADS = node.OWN_DATA / 'artifacts'


def existing(path: Path) -> Path:
    return next(one for one in (path, *path.parents) if one.exists())


def former_bytes() -> int:
    """The downloads that download-rke2.sh deletes first or resumes. A file with a second link frees nothing."""
    installed = node.OWN_DATA / 'installed'
    kept = installed.read_text() if installed.exists() else ''
    files = [file.stat() for file in DOWNLOADS.glob('*/*') if file.parent.name != kept]
    return sum(file.st_size for file in files if file.st_nlink == 1)


def usage_of(path: Path, freed: int) -> dict[str, object]:
    usage = shutil.disk_usage(path)
    return {'path': str(path), 'free': usage.free + freed, 'size': usage.total}


def disks() -> list[dict[str, object]]:
    images, downloads = existing(node.DATA / 'agent/containerd'), existing(DOWNLOADS)
    is_shared = images.stat().st_dev == downloads.stat().st_dev
    freed = {images: former_bytes()} if is_shared else {images: 0, downloads: former_bytes()}
    return [usage_of(path, more) for path, more in freed.items()]


archives = (node.DATA / 'agent/images').glob('*rke2-images-*.tar.zst')
# A machine with a preinstalled release has no archives.
noted = node.OWN_DATA / 'release-bytes'
release = sum(file.stat().st_size for file in archives) or (int(noted.read_text()) if noted.exists() else 0)
is_downloaded = (DOWNLOADS / node.setting('VERSION') / 'complete').exists()
node.answer({'release': release, 'disks': [] if is_downloaded else disks()})
