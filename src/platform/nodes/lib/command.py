"""Runs a user's command once, in the background, so that it depends on no single delivery of Run Command.

A command has a directory. Its supervisor holds the lock there until it has written the result.
"""

from __future__ import annotations

import base64
import contextlib
import fcntl
import gzip
import json
import os
import select
import signal
import subprocess
import time
import zlib
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import IO, Any

from lib import daemon, node

RESULT = 'result.json.gz'

_TICK_SECONDS = 0.05
_KILL_AFTER_SECONDS = 5
# For the output of children that outlive the command, such as tee.
_LINGER_SECONDS = 1
_RESERVED_BYTES = 500_000
_OWN_VARIABLES = (
    'SCRIPT RESENT REQUEST COMMAND_ID COMMAND_DIRECTORY PART NODES '
    'CONFIG_FILE CRI_CONFIG_FILE OWN_DATA RKE2_DATA LC_CTYPE'
)


class Streams:
    """Keeps the last bytes of a command's output."""

    stdin = subprocess.DEVNULL

    def __init__(self, limit: int) -> None:
        self.limit = limit
        self.pipes: dict[IO[bytes], str] = {}
        self.kept = {'stdout': bytearray(), 'stderr': bytearray()}
        self.omitted = 0

    def read(self, seconds: float, writable: Sequence[int] = ()) -> None:
        for pipe in select.select(list(self.pipes), writable, [], seconds)[0]:
            kept, data = self.kept[self.pipes[pipe]], os.read(pipe.fileno(), 65536)
            if not data:
                del self.pipes[pipe]
            kept += data
            excess = max(0, len(kept) - self.limit)
            del kept[:excess]
            self.omitted += excess

    def fields(self) -> dict[str, object]:
        return {name: data.decode(errors='replace') for name, data in self.kept.items()}


def read_request() -> Any:
    """The setting REQUEST. src/platform/nodes/user-scripts.ts describes it."""
    return json.loads(zlib.decompress(base64.b64decode(node.setting('REQUEST'))).decode())


def run(directory: Path, request: Any, variables: Mapping[str, str], streams: type[Streams] = Streams) -> Any:
    """Starts the command unless it was started before, and waits for a while. Returns its result, or None while it runs."""
    directory.mkdir(parents=True, exist_ok=True)
    deadline = time.monotonic() + request['waitSeconds']
    while True:
        with open(directory / 'lock', 'w') as lock:
            if _try_lock(lock):
                if (directory / 'started').exists():
                    return _read_result(directory)
                # A crash must not lose this file.
                with open(directory / 'started', 'w') as started:
                    os.fsync(started.fileno())
                if not daemon.fork(keeps_log=True):
                    _supervise_and_exit(directory, lock, request, variables, streams)
        if time.monotonic() > deadline:
            return None
        time.sleep(_TICK_SECONDS)


def stop(directory: Path) -> bool:
    """Ends the command, or keeps it from starting. Returns whether it has ended."""
    directory.mkdir(parents=True, exist_ok=True)
    (directory / 'stop').touch()
    return run(directory, {'waitSeconds': 2 * _KILL_AFTER_SECONDS}, {}) is not None


def forbid_start(directory: Path) -> None:
    """A command that has not started yet will have the result `lost`."""
    directory.mkdir(parents=True, exist_ok=True)
    (directory / 'started').touch()


def _try_lock(lock: IO[str]) -> bool:
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _reserve_result(directory: Path) -> None:
    """The disk may fill up while the command runs."""
    with contextlib.suppress(OSError), open(directory / 'result.part', 'wb') as file:
        os.posix_fallocate(file.fileno(), 0, _RESERVED_BYTES)


def _write_result(directory: Path, ending: str, code: int | None = None, **output: object) -> None:
    part = directory / 'result.part'
    with open(part, 'r+b' if part.exists() else 'wb') as file:
        file.write(gzip.compress(json.dumps({'ending': ending, 'code': code, **output}).encode()))
        file.truncate()
        os.fsync(file.fileno())
    part.replace(directory / RESULT)


def _read_result(directory: Path) -> Any:
    if not (directory / RESULT).exists():
        _write_result(directory, 'lost')
    return json.loads(gzip.decompress((directory / RESULT).read_bytes()).decode())


def _supervise_and_exit(
    directory: Path, lock: IO[str], request: Any, variables: Mapping[str, str], streams: type[Streams]
) -> None:
    try:
        os.closerange(node.ANSWER_DESCRIPTOR, lock.fileno())
        os.umask(0o022)
        output = streams(request.get('outputBytes', 0))
        _supervise(directory, request, variables, output)
        lock.close()
        # A daemon that the command has started would die of a closed pipe.
        while output.pipes:
            output.read(60)
    except Exception as error:  # noqa: BLE001
        print(f'the supervisor of a command failed: {error!r}', flush=True)
    finally:
        os._exit(0)


def _supervise(directory: Path, request: Any, variables: Mapping[str, str], output: Streams) -> None:
    if (directory / 'stop').exists():
        _write_result(directory, 'cancelled')
        return
    _reserve_result(directory)
    try:
        process = _spawn(directory, request, variables, output.stdin)
    except OSError as error:
        # The exit codes of a shell.
        code = 127 if isinstance(error, FileNotFoundError) else 126
        _write_result(directory, 'exited', code, stderr=f'{request["arguments"][0]}: {error.strerror}\n')
        return
    output.pipes = {
        pipe: name for pipe, name in ((process.stdout, 'stdout'), (process.stderr, 'stderr')) if pipe
    }
    ending = _await_end(process, output, directory, time.monotonic() + request['timeoutSeconds'])
    code = process.returncode if process.returncode >= 0 else 128 - process.returncode
    _write_result(directory, ending, code, omittedBytes=output.omitted, **output.fields())


def _spawn(
    directory: Path, request: Any, variables: Mapping[str, str], stdin: int
) -> subprocess.Popen[bytes]:
    arguments = list(request['arguments'])
    if 'script' in request:
        # As an argument of its interpreter, a script also runs where /var is mounted with noexec.
        (directory / 'script').write_bytes(request['script'].encode())
        arguments.append(str(directory / 'script'))
    inherited = {name: value for name, value in os.environ.items() if name not in _OWN_VARIABLES.split()}
    return subprocess.Popen(
        arguments,
        env={**inherited, **variables},
        stdin=stdin,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT if request.get('mergesOutput') else subprocess.PIPE,
        start_new_session=True,
    )


def _await_end(process: subprocess.Popen[bytes], output: Streams, directory: Path, deadline: float) -> str:
    ending = 'exited'
    while process.poll() is None:
        if ending == 'exited' and (time.monotonic() > deadline or (directory / 'stop').exists()):
            ending = 'cancelled' if (directory / 'stop').exists() else 'timed-out'
            deadline = time.monotonic() + _KILL_AFTER_SECONDS
            _signal_group(process, signal.SIGTERM)
        elif time.monotonic() > deadline and ending != 'exited':
            _signal_group(process, signal.SIGKILL)
        output.read(_TICK_SECONDS)
    deadline = time.monotonic() + _LINGER_SECONDS
    while output.pipes and time.monotonic() < deadline:
        output.read(_TICK_SECONDS)
    if ending != 'exited':
        _signal_group(process, signal.SIGKILL)
    return ending


def _signal_group(process: subprocess.Popen[bytes], number: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, number)
