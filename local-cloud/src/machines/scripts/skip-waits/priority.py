from __future__ import annotations

import os
import subprocess
import time
from contextlib import suppress

from server import MANIFESTS, is_api_ready
from waiting import LONGEST_SECONDS, wait_until


def slow_down_until_api(rke2: int) -> None:
    """RKE2 waits for its API in a busy loop, which takes the processor from the API server (k3s, pkg/etcd/snapshot.go, reconcileSnapshotData)."""
    deadline = time.monotonic() + LONGEST_SECONDS

    def is_waiting() -> bool:
        # The kubelet is RKE2's last child, and must not inherit the priority.
        pgrep = ['pgrep', '--parent', str(rke2), '--exact', 'kubelet']
        return (MANIFESTS / 'kube-apiserver.yaml').exists() and bool(subprocess.check_output(pgrep))

    if not wait_until(is_waiting, deadline, pause=0.5):
        return
    try:
        for thread in os.listdir(f'/proc/{rke2}/task'):
            os.setpriority(os.PRIO_PROCESS, int(thread), 10)
        wait_until(is_api_ready, deadline, pause=0.5)
    finally:
        with suppress(ProcessLookupError):
            os.setpriority(os.PRIO_PGRP, rke2, 0)
