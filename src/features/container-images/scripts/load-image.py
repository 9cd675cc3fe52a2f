"""Gives containerd the image IMAGE_ID under NAMES. Its archive comes from IMAGE_URL or a local PORT, unless containerd has the image.

RKE2's folder agent/images is not used: its importer starts late, only logs failures, and needs each archive to stay on the disk.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import tempfile
import time
from contextlib import suppress
from io import BufferedIOBase

from lib import images, node, presigned, tunnel

IMAGE_ID = node.setting('IMAGE_ID')
NAMES = node.setting('NAMES').split()
STAGING_NAME = node.setting('STAGING_NAME')
BYTES = int(node.setting('BYTES'))
# RKE2 removes this label at its start only from images that it has pinned itself (k3s, pkg/agent/containerd/containerd.go).
PINNED = 'io.cri-containerd.pinned=pinned'
# With less free space RKE2's kubelet evicts pods.
RESERVE = 0.05


class LoadError(Exception):
    """Its arguments are the kind of fault, which the caller explains, and the detail."""


def check_disk() -> None:
    """containerd keeps the layers, and their unpacked files."""
    disk = shutil.disk_usage(str(node.DATA / 'agent/containerd'))
    needed = BYTES + int(node.setting('UNPACKED_BYTES')) + disk.total * RESERVE
    if disk.free < needed:
        raise LoadError('disk', f'{disk.free // 10**6} MB are free, and {int(needed) // 10**6} MB are needed')


def snapshotter() -> str:
    config = (node.DATA / 'agent/etc/containerd/config.toml').read_text()
    found = re.search(r'^\s*snapshotter = ["\'](.+)["\']', config, re.MULTILINE)
    return found.group(1) if found else 'overlayfs'


def import_archive(source: BufferedIOBase) -> None:
    """Raises OSError if the source ends early, so that a download is tried again."""
    command = [*images.CTR, 'images', 'import', '--local', '--snapshotter', snapshotter(), '-']
    with tempfile.TemporaryFile(dir='/dev/shm') as output:
        ctr = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=output)
        assert ctr.stdin
        try:
            received = 0
            for chunk in iter(lambda: source.read(2**20), b''):
                received += len(chunk)
                ctr.stdin.write(chunk)
            if received < BYTES:
                raise OSError(f'the transfer ended after {received} of {BYTES} bytes')
        except BrokenPipeError:
            pass
        finally:
            with suppress(BrokenPipeError):
                ctr.stdin.close()
            ctr.wait()
        if ctr.returncode:
            output.seek(0)
            last_line = output.read().decode(errors='replace').strip().rpartition('\n')[2]
            raise images.ContainerdError(last_line[-600:])


def fetch() -> None:
    check_disk()
    try:
        if 'PORT' in os.environ:
            import_archive(tunnel.receive(int(node.setting('PORT'))))
        elif os.environ.get('IMAGE_URL'):
            presigned.download(node.setting('IMAGE_URL'), import_archive)
        else:
            raise OSError(os.environ.get('URL_FAULT') or 'containerd no longer has the image')
    except (OSError, EOFError, SystemExit) as error:
        raise LoadError('transfer', str(error)[:600]) from error


def await_image(names: list[str]) -> dict[str, images.Image]:
    """The part of containerd that answers the kubelet learns of a change a moment later."""
    deadline = time.monotonic() + 30
    while time.monotonic() < deadline:
        present = images.by_id()
        if IMAGE_ID in present and (not names or present[IMAGE_ID].is_loaded_as(names)):
            return present
        time.sleep(0.1)
    raise images.ContainerdError(f'it does not list {IMAGE_ID}')


def load() -> None:
    before = images.by_id()
    # Left by a run that was killed.
    for image_id, image in before.items():
        if image.names and not image.is_whole():
            images.run(*images.CRICTL, 'rmi', image_id)
    if not before.get(IMAGE_ID, images.ABSENT).is_whole():
        fetch()
        await_image([])
    images.run(*images.CTR, 'images', 'tag', '--local', '--force', IMAGE_ID, *NAMES)
    for name in NAMES:
        images.run(*images.CTR, 'images', 'label', name, PINNED)
    images.run(*images.CTR, 'images', 'rm', STAGING_NAME)
    # A former build that has lost its last name. Its running containers keep their files.
    for image_id, image in await_image(NAMES).items():
        former = before.get(image_id, images.ABSENT)
        if not image.names and former.pinned and set(former.names) & set(NAMES):
            with suppress(images.ContainerdError):
                images.run(*images.CRICTL, 'rmi', image_id)


def kind_of(output: str) -> str:
    if 'no space left' in output:
        return 'disk'
    is_broken = re.search('wrong diff id|failed to extract layer|mismatched image rootfs', output)
    return 'broken' if is_broken else 'import'


try:
    load()
    node.answer({})
except LoadError as error:
    node.answer({'fault': error.args[0], 'detail': error.args[1]})
except images.ContainerdError as error:
    with suppress(images.ContainerdError):
        if not images.by_id().get(IMAGE_ID, images.ABSENT).is_whole():
            images.run(*images.CRICTL, 'rmi', IMAGE_ID)
    node.answer({'fault': kind_of(str(error)), 'detail': str(error)})
