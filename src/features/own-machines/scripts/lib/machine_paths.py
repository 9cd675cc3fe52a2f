"""The paths that our scripts, RKE2 and Cilium will use on one of the user's own machines."""

from __future__ import annotations

import os
import shutil
import tempfile
import time

from lib import node
from lib.usable_paths import Need, Problem, find_problem

DATA = str(node.DATA)
OTHER_PROGRAMS = ['kubelet', 'k3s', 'rke2', 'k0s', 'microk8s']
# These would take the place of our units.
OTHER_UNITS = ['/etc/systemd/system/rke2-server.service', '/etc/systemd/system/rke2-agent.service']
# RKE2 uses these, and a teardown deletes them. A separate disk at /var/lib/rancher is allowed.
RESERVED = ['/etc/cni', '/opt/cni/bin', '/etc/rancher/rke2', DATA, '/var/lib/kubelet']
WRITES = 60

# The sizes are those below which the installation is certain to fail.
EVERY_MACHINE = [
    Need(str(node.OWN_DATA)),
    Need('/etc/systemd/system'),
    Need('/etc/systemd/system/multi-user.target.wants'),
]
NODES = [
    # Downloads.
    Need(f'{node.OWN_DATA}/artifacts', megabytes=300),
    Need('/etc/rancher/rke2'),
    Need('/etc/rancher/node'),
    # containerd, runc and the kubelet.
    Need(f'{DATA}/data', megabytes=200, runs_programs=True),
    Need(f'{DATA}/agent/images', megabytes=300),
    Need(f'{DATA}/agent/containerd', 1000, inodes=10_000, causes_eviction=True, holds_overlays=True),
    Need('/var/lib/kubelet', inodes=200, causes_eviction=True),
    Need('/var/log/pods'),
    Need('/var/log/containers'),
    Need('/run/k3s'),
    Need('/run/containerd'),
    Need('/run/netns'),
    # containerd writes a file there for each command that it runs in a container, such as a probe.
    Need('/tmp'),
    # Cilium. Without the permission, its container mount-cgroup fails (cilium/cilium, issue 23838).
    Need('/opt/cni/bin', megabytes=50, runs_programs=True, needs_permission=True),
    Need('/etc/cni/net.d'),
    Need('/var/lib/cni'),
    Need('/run/cilium'),
    # For `profile: cis`.
    Need('/etc/sysctl.d'),
]
SERVERS = [Need(f'{DATA}/server/db/etcd', megabytes=200), Need(f'{DATA}/server/manifests')]
# The configuration, and the process ids. Bash only reads the health checks, so noexec does no harm.
BALANCERS = [Need(f'{node.OWN_DATA}/balancer'), Need('/run')]
PACKAGES = Need('/usr/sbin', megabytes=5)
# lib/install.sh uses the second place if the first doesn't work.
USR_LOCAL = [
    Need('/usr/local/bin', megabytes=100, runs_programs=True),
    Need('/usr/local/lib/systemd/system'),
    Need('/usr/local/share/rke2'),
]
OPT = [Need('/opt/rke2/bin', megabytes=100, runs_programs=True)]
NETWORKD = Need('/etc/systemd/networkd.conf.d')


def try_all(needs: list[Need]) -> list[tuple[Need, Problem]]:
    tried = [(need, find_problem(need)) for need in needs]
    return [(need, problem) for need, problem in tried if problem]


def find_problems(role: str, stage: str) -> list[tuple[Need, Problem]]:
    if stage == 'installed':
        # A node whose disk has filled up must not keep a run from repairing the cluster.
        programs = [need for need in NODES if need.runs_programs and role != 'balancer']
        return [(need, problem) for need, problem in try_all(programs) if problem.kind == 'noexec']
    if role == 'balancer':
        has_programs = shutil.which('nginx') and shutil.which('keepalived')
        return try_all(EVERY_MACHINE + BALANCERS + ([] if has_programs else [PACKAGES]))
    needs = EVERY_MACHINE + NODES + (SERVERS if role == 'server' else [])
    if node.output_of('systemctl', 'is-active', 'systemd-networkd') == 'active':
        needs.append(NETWORKD)
    usr_local = try_all(USR_LOCAL)
    opt = try_all(OPT) if usr_local else []
    return try_all(needs) + (usr_local + opt if opt else [])


def nearest_directory(path: str) -> str:
    """The nearest directory that exists: it has the file system that `path` will be on."""
    while not os.path.isdir(path):
        path = os.path.dirname(path)
    return path


def is_used(directory: str) -> bool:
    """Whether it has any file, as `is_used` in ownership.sh. A new disk has only lost+found."""
    for _, directories, files in os.walk(directory, followlinks=True):
        if files:
            return True
        directories[:] = [name for name in directories if name != 'lost+found']
    return False


def find_others(stage: str) -> list[str]:
    programs = [name for name in OTHER_PROGRAMS if shutil.which(name)]
    if stage != 'new':
        return programs
    return [*programs, *filter(is_used, RESERVED), *filter(os.path.lexists, OTHER_UNITS)]


def sync_ms(directory: str) -> float:
    """How long the disk takes to sync a small write, in ms (90th percentile). etcd waits for each."""
    durations = []
    with tempfile.TemporaryFile(dir=directory, buffering=0) as file:
        for _ in range(WRITES):
            file.write(b'x' * 2300)
            start = time.monotonic()
            os.fdatasync(file.fileno())
            durations.append((time.monotonic() - start) * 1000)
    return round(sorted(durations)[WRITES * 9 // 10], 1)


def describe(role: str, stage: str) -> dict[str, object]:
    is_new_node = stage != 'installed' and role != 'balancer'
    disk = shutil.disk_usage(nearest_directory(f'{DATA}/agent/containerd'))
    problems = find_problems(role, stage)
    etcd = SERVERS[0]
    measures_etcd = is_new_node and role == 'server' and all(need != etcd for need, _ in problems)
    return {
        'unusablePaths': [{'path': need.path, **problem._asdict()} for need, problem in problems],
        'disk': disk.total,
        'free': disk.free,
        'syncMs': sync_ms(nearest_directory(etcd.path)) if measures_etcd else None,
        'others': find_others(stage) if is_new_node else [],
    }
