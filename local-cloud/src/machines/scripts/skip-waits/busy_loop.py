"""Keeps RKE2's busy loop from slowing down the API server that it waits for."""

from __future__ import annotations

import os
import subprocess
import time
from contextlib import suppress
from pathlib import Path

from server import is_api_ready
from waiting import LONGEST_SECONDS, wait_until

NICENESS = 15


def renice_rke2(niceness: int) -> None:
    """On Linux, each thread has a priority of its own."""
    command = ['pgrep', '-x', 'rke2']
    for pid in subprocess.run(command, capture_output=True, text=True, check=False).stdout.split():
        for thread in Path('/proc', pid, 'task').glob('*'):
            with suppress(ProcessLookupError):
                os.setpriority(os.PRIO_PROCESS, int(thread.name), niceness)


def let_api_go_first() -> None:
    """Once etcd answers, RKE2 spins until the API is ready (k3s, pkg/etcd/snapshot.go, reconcileSnapshotData).

    By then it has started the kubelet and containerd, so they don't inherit its low priority.
    """
    renice_rke2(NICENESS)
    try:
        wait_until(is_api_ready, time.monotonic() + LONGEST_SECONDS, pause=1)
    finally:
        renice_rke2(0)
