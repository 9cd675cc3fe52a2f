"""Runs the command of `exec`, or stops it. The caller repeats this until the command's directory has a result."""

from __future__ import annotations

import array
import base64
import contextlib
import fcntl
import os
import shutil
import sys
import termios
import time
from collections.abc import Sequence
from pathlib import Path

from lib import command, node

HOME = Path(node.setting('COMMAND_DIRECTORY')).parent
KEEP_SECONDS = 3600
# The caller sends no script again later than this after the first time.
RESEND_SECONDS = 600
# RKE2's documentation, "CLI tools". Only servers have the kubeconfig.
TOOLS = {
    'KUBECONFIG': '/etc/rancher/rke2/rke2.yaml',
    'CRI_CONFIG_FILE': str(node.DATA / 'agent/etc/crictl.yaml'),
    'CONTAINERD_ADDRESS': '/run/k3s/containerd/containerd.sock',
}


class ExactStreams(command.Streams):
    """Passes bytes on unchanged. Stdin stays open until its file has arrived, which may be after the command's start."""

    def __init__(self, limit: int) -> None:
        super().__init__(limit)
        self.writer: int | None = None
        self.input: memoryview | None = None
        self.written = 0
        if request.get('hasInput'):
            self.stdin, self.writer = os.pipe()
            os.set_blocking(self.writer, False)

    def read(self, seconds: float, writable: Sequence[int] = ()) -> None:
        if self.input is None:
            with contextlib.suppress(FileNotFoundError):
                self.input = memoryview(input_file.read_bytes())
                input_file.unlink()
        if self.input is not None and self.writer is not None:
            with contextlib.suppress(BlockingIOError):
                self.written += os.write(self.writer, self.input[self.written :])
            if self.written < len(self.input):
                writable = [self.writer]
            else:
                os.close(self.writer)
                self.writer = None
        super().read(seconds, writable)

    def has_read_input(self) -> bool:
        waiting = array.array('i', [0])
        if self.written:
            fcntl.ioctl(self.stdin, termios.FIONREAD, waiting)
        return waiting[0] < self.written

    def fields(self) -> dict[str, object]:
        fields = super().fields()
        for name, data in self.kept.items():
            if str(fields[name]).encode() != data:
                del fields[name]
                fields[f'{name}Base64'] = base64.b64encode(data).decode()
        return {**fields, 'readInput': self.has_read_input()}


def delete_old_results() -> None:
    # Another command may be deleting them too.
    with contextlib.suppress(OSError):
        for result in HOME.glob(f'*/{command.RESULT}'):
            if result.stat().st_mtime < time.time() - KEEP_SECONDS:
                shutil.rmtree(result.parent)
        # A caller that was killed has left its input.
        for key in HOME.glob('*/key.pem'):
            if key.stat().st_mtime < time.time() - KEEP_SECONDS and not (key.parent / 'started').exists():
                shutil.rmtree(key.parent)


def may_have_run() -> bool:
    """Whether the command may have started even if nothing here shows it: a reboot deletes a directory that is in memory."""
    has_just_booted = time.monotonic() < RESEND_SECONDS
    return bool(request.get('hasStarted') or (os.environ.get('RESENT') and has_just_booted))


request = command.read_request()
directory = HOME / request['id']
input_file = directory / 'input'
if sys.argv[1] == 'stop':
    node.answer({'stopped': command.stop(directory)})
else:
    delete_old_results()
    if may_have_run():
        command.forbid_start(directory)
    variables = {name: path for name, path in TOOLS.items() if os.path.exists(path)}
    command.run(directory, request, {**variables, 'CONTAINERD_NAMESPACE': 'k8s.io'}, ExactStreams)
if (directory / command.RESULT).exists():
    with contextlib.suppress(FileNotFoundError):
        input_file.unlink()
