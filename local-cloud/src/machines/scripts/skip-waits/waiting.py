"""Polling and its time limits."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Callable
from contextlib import suppress
from http.client import HTTPException

LONGEST_SECONDS = 120
# gRPC gives up a connection after 20 s.
HOLD_SECONDS = 18
NOT_READY = (OSError, HTTPException, subprocess.SubprocessError)


def wait_until(is_done: Callable[[], object], deadline: float, pause: float = 0.2) -> bool:
    while time.monotonic() < deadline:
        with suppress(*NOT_READY):
            if is_done():
                return True
        time.sleep(pause)
    return False
