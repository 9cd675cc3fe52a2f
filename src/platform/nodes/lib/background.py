"""Sends requests in the background, and logs their results in a directory, until the time in its file `until`."""

from __future__ import annotations

import os
import threading
import time
from functools import partial
from pathlib import Path
from typing import Callable

from lib import node

Action = Callable[[], object]

# A gap is measured from the last success before it to the first one after it, so its error is below the sum
# of these pauses.
CALM_SECONDS = 0.2
ALERT_SECONDS = 0.1
# For so long after a failure, more are likely.
AFTERMATH_SECONDS = 5


class Log:
    """The file `requests` in a directory of the node's own data. src/verify/report/traffic.ts parses it."""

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
        return time.time() > until or not os.fstat(self._file).st_nlink

    def wait_until_over(self) -> None:
        while not self.is_over():
            time.sleep(1)


def detach(log: Log) -> None:
    """Continues in a process that Run Command neither waits for nor ends. Its number is in the file `pid`."""
    child = os.fork()
    if child:
        (log.directory / 'pid').write_text(str(child))
        os._exit(0)
    os.setsid()
    nowhere = os.open(os.devnull, os.O_RDWR)
    for descriptor in (0, 1, 2, node.ANSWER_DESCRIPTOR):
        os.dup2(nowhere, descriptor)


def _start(action: Action) -> None:
    threading.Thread(target=action, daemon=True).start()


def at_rate(seconds: float, action: Action) -> None:
    """Starts the action every so many seconds, however long it takes."""

    def loop() -> None:
        while True:
            _start(action)
            time.sleep(seconds)

    _start(loop)


def sample(request: Callable[[bool], bool]) -> None:
    """Starts five requests a second, and ten while one is overdue or has failed lately.

    `request` is told whether one has failed lately, and returns whether it has succeeded.
    """
    pending: list[None] = []
    alert_until = 0.0

    def send(has_failed: bool) -> None:
        nonlocal alert_until
        if not request(has_failed):
            alert_until = time.monotonic() + AFTERMATH_SECONDS
        pending.pop()

    def loop() -> None:
        while True:
            has_failed = time.monotonic() < alert_until
            pause = ALERT_SECONDS if has_failed or pending else CALM_SECONDS
            pending.append(None)
            _start(partial(send, has_failed))
            time.sleep(pause)

    _start(loop)


def with_pauses(action: Action, calm: float = CALM_SECONDS, alert: float = ALERT_SECONDS) -> None:
    """Runs the action again and again. It pauses for `calm` seconds after a true result, else for `alert`."""

    def loop() -> None:
        while True:
            time.sleep(calm if action() else alert)

    _start(loop)
