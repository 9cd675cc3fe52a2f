"""Keeps RKE2's busy loop from slowing down the API server that it waits for."""

from __future__ import annotations

import subprocess
import time
from contextlib import suppress
from pathlib import Path

from server import ETCD_PORT, is_api_ready, is_listening
from waiting import wait_until

CGROUPS = Path('/sys/fs/cgroup')
# An upgrade first imports its images. Nothing is held meanwhile, so this can be long.
START_SECONDS = 600


def find_pids(name: str) -> list[str]:
    return subprocess.run(['pgrep', '-x', name], capture_output=True, text=True, check=False).stdout.split()


def create_light_group() -> tuple[Path, Path]:
    """Returns a cgroup with 4 % of the usual weight, and the one in which RKE2 starts.

    A nice value would not do, because it counts only within a cgroup, and pods have their own.
    """
    is_v1 = (CGROUPS / 'cpu').exists()
    root = CGROUPS / 'cpu' if is_v1 else CGROUPS
    file, weight = ('cpu.shares', '40') if is_v1 else ('cpu.weight', '4')
    light = root / 'rke2-waits'
    light.mkdir(exist_ok=True)
    (light / file).write_text(weight)
    return light, root if is_v1 else root / 'system.slice'


def move(pids: list[str], group: Path) -> None:
    for pid in pids:
        with suppress(ProcessLookupError):
            (group / 'cgroup.procs').write_text(pid)


def is_spinning() -> bool:
    """Once etcd answers, RKE2 spins until the API is ready (k3s, pkg/etcd/snapshot.go, reconcileSnapshotData).

    In a restart, etcd still runs. The kubelet and containerd must not start in the light group.
    """
    return is_listening(ETCD_PORT) and bool(find_pids('kubelet'))


def let_api_go_first() -> None:
    deadline = time.monotonic() + START_SECONDS
    if not wait_until(is_spinning, deadline, pause=1):
        return
    light, usual = create_light_group()
    move(find_pids('rke2'), light)
    try:
        wait_until(is_api_ready, deadline, pause=1)
    finally:
        # That includes what RKE2 has started meanwhile.
        move((light / 'cgroup.procs').read_text().split(), usual)
