"""Tries whether a directory can be created and used. Leaves nothing behind, even if it is killed."""

from __future__ import annotations

import array
import contextlib
import errno
import fcntl
import os
import stat
import tempfile
from typing import NamedTuple

MB = 1_000_000
# Below this share of free space, RKE2's kubelet evicts pods.
EVICTION_SHARE = 0.05
# containerd's snapshots need overlayfs, which can't write to these.
WITHOUT_OVERLAY = {'nfs', 'nfs4', 'cifs', 'smb3', '9p', 'vboxsf', 'vfat', 'exfat', 'ntfs', 'ntfs3', 'fuseblk'}
# linux/fs.h
FS_IOC_GETFLAGS = 0x80086601
IMMUTABLE_OR_APPEND_ONLY = 0x10 | 0x20


class Need(NamedTuple):
    path: str
    megabytes: int = 1
    inodes: int = 20
    runs_programs: bool = False
    # The kubelet watches its free space.
    causes_eviction: bool = False
    holds_overlays: bool = False
    # Written by a container that runs as root, but without root's right to ignore permissions.
    needs_permission: bool = False


class Problem(NamedTuple):
    kind: str
    # The link, file, directory or mount point to repair.
    place: str
    detail: str = ''


def nearest_existing(path: str) -> str:
    """The path or its nearest ancestor that exists, if only as a link."""
    while not os.path.lexists(path):
        path = os.path.dirname(path)
    return path


def find_mount(path: str) -> tuple[str, str]:
    """The mount point and the type of the file system that has this path."""
    real = os.path.realpath(path) + '/'
    with open('/proc/mounts', errors='replace') as lines:
        mounts = [(words[1].replace('\\040', ' '), words[2]) for words in map(str.split, lines)]
    above = [mount for mount in mounts if real.startswith(mount[0].rstrip('/') + '/')]
    # Of several mounts in one place, the last is visible.
    return max(reversed(above), key=lambda mount: len(mount[0]), default=('/', ''))


def is_immutable(directory: str) -> bool:
    flags = array.array('l', [0])
    descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
    # Not all file systems have such flags.
    with contextlib.suppress(OSError):
        fcntl.ioctl(descriptor, FS_IOC_GETFLAGS, flags)
    os.close(descriptor)
    return bool(flags[0] & IMMUTABLE_OR_APPEND_ONLY)


def try_writing(directory: str) -> Problem | None:
    mount, _ = find_mount(directory)
    try:
        # In an append-only directory, the file could not be deleted.
        if is_immutable(directory):
            return Problem('immutable', os.path.realpath(directory))
        with tempfile.TemporaryFile(dir=directory) as file:
            file.write(bytes(4096))
    except OSError as error:
        if error.errno == errno.EROFS:
            return Problem('read-only', mount)
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            disk = os.statvfs(directory)
            return Problem('no-inodes' if disk.f_files and not disk.f_ffree else 'full', mount)
        return Problem('unwritable', directory, error.strerror or '')
    return None


def check_file_system(need: Need, directory: str) -> Problem | None:
    mount, kind = find_mount(directory)
    disk = os.statvfs(directory)
    free = disk.f_bavail * disk.f_frsize
    if need.runs_programs and disk.f_flag & os.ST_NOEXEC:
        return Problem('noexec', mount)
    if need.holds_overlays and kind in WITHOUT_OVERLAY:
        return Problem('no-overlay', mount, kind)
    # Some file systems report no size, or no number of inodes.
    if disk.f_blocks and free < need.megabytes * MB:
        return Problem('full', mount, f'{free // MB} MB are free, and {need.megabytes} MB are needed')
    if disk.f_files and disk.f_ffree < need.inodes:
        return Problem('no-inodes', mount)
    if need.causes_eviction and disk.f_bavail < disk.f_blocks * EVICTION_SHARE:
        return Problem('evicts', mount)
    return None


def check_permission(need: Need) -> Problem | None:
    if not need.needs_permission or not os.path.isdir(need.path):
        return None
    status = os.stat(need.path)
    bit = stat.S_IWUSR if status.st_uid == 0 else stat.S_IWGRP if status.st_gid == 0 else stat.S_IWOTH
    return None if status.st_mode & bit else Problem('not-roots', need.path)


def find_problem(need: Need) -> Problem | None:
    directory = nearest_existing(need.path)
    if not os.path.exists(directory):
        return Problem('dangling-link', directory, os.readlink(directory))
    if not os.path.isdir(directory):
        return Problem('not-a-directory', directory)
    return try_writing(directory) or check_file_system(need, directory) or check_permission(need)
