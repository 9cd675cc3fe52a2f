"""Sends requests in the background, and logs their results in a directory, until the time in its file `until`."""

from __future__ import annotations

import os
import threading
import time
from pathlib import Path
from typing import Callable

from lib import daemon, node

Action = Callable[[], object]

# A gap is measured from the last success before it to the first one after it, so its error is below the sum
# of these pauses.
CALM_SECONDS = 0.2
ALERT_SECONDS = 0.1
# For so long after a failure, more are likely.
AFTERMATH_SECONDS = 1
# The pause after a quiet time without failures. `gapsOf` in traffic.ts allows for it.
REST_SECONDS = 0.5
QUIET_SECONDS = 10


class Log:
    """The file `requests` in a directory of the node's own data. src/actions/verify-ha/report/traffic.ts parses it."""

    def __init__(self, name: str) -> None:
        self.directory: Path = node.OWN_DATA / name
        self._file = os.open(self.directory / 'requests', os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)

    def note(self, *words: object) -> None:
        """Adds a line that begins with the time in ms since the epoch."""
        os.write(self._file, (' '.join(map(str, [round(time.time() * 1000), *words])) + '\n').encode())

    def note_request(self, kind: str, succeeded: bool, started: float, *detail: object) -> None:
        """`started` is by time.monotonic()."""
        self.note(kind, 'ok' if succeeded else 'no', round((time.monotonic() - started) * 1000), *detail)

    def is_over(self) -> bool:
        """A log that was deleted belongs to no run any more."""
        try:
            until = float((self.directory / 'until').read_text() or 'inf')
        except FileNotFoundError:
            return True
        # The run can't move that time during an outage of AWS.
        grace = float(os.environ.get('GRACE', '0'))
        return time.time() > until + grace or not os.fstat(self._file).st_nlink

    def wait_until_over(self) -> None:
        while not self.is_over():
            time.sleep(1)


def detach(log: Log) -> None:
    """Continues in a process that Run Command neither waits for nor ends. Its number is in the file `pid`."""
    child = daemon.fork()
    if child:
        (log.directory / 'pid').write_text(str(child))
        os._exit(0)


def _start(action: Action) -> None:
    threading.Thread(target=action, daemon=True).start()


def at_rate(seconds: float, action: Action, is_needed: Action = lambda: True) -> None:
    """Starts the action every so many seconds if it is needed, however long it takes."""

    def loop() -> None:
        while True:
            if is_needed():
                _start(action)
            time.sleep(seconds)

    _start(loop)


def sample(request: Callable[[], bool], may_rest: bool = True) -> None:
    """Starts five requests a second, ten while none succeeds or one has just failed, and two in quiet times.

    Slow answers alone don't lead to ten, which would make them slower still.
    `request` returns whether it has succeeded.
    """
    failed_at = time.monotonic() - AFTERMATH_SECONDS
    # The requests that have started since the last success, and those that have not ended.
    unanswered: list[None] = []
    pending: list[None] = []

    def has_failed(seconds: float) -> bool:
        return time.monotonic() - failed_at < seconds

    def send() -> None:
        nonlocal failed_at
        if request():
            unanswered.clear()
        else:
            failed_at = time.monotonic()
        pending.pop()

    def loop() -> None:
        while True:
            unanswered.append(None)
            pending.append(None)
            _start(send)
            time.sleep(ALERT_SECONDS)
            if has_failed(AFTERMATH_SECONDS) or len(unanswered) > 1:
                continue
            time.sleep(CALM_SECONDS - ALERT_SECONDS)
            if may_rest and not pending and not has_failed(QUIET_SECONDS):
                time.sleep(REST_SECONDS - CALM_SECONDS)

    _start(loop)


def with_pauses(action: Action, calm: float = CALM_SECONDS, alert: float = ALERT_SECONDS) -> None:
    """Runs the action again and again. It pauses for `calm` seconds after a true result, else for `alert`."""

    def loop() -> None:
        while True:
            time.sleep(calm if action() else alert)

    _start(loop)
