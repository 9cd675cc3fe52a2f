"""What decides whether a machine can run a version of RKE2."""

from __future__ import annotations

import os
import re
from pathlib import Path

from lib import node

# In the kubelet's own configuration, or in kubelet-arg.
ALLOWED = re.compile(r'^failCgroupV1:\s*false\b|^[^#\n]*\bfail-cgroupv1=false\b', re.MULTILINE)


def refuses_cgroups() -> bool:
    """Whether the kubelet of Kubernetes 1.35 and newer would exit because of control groups v1."""
    # systemd mounts v1 below a tmpfs.
    if node.output_of('stat', '-fc', '%T', '/sys/fs/cgroup') != 'tmpfs':
        return False
    files = [*node.DATA.glob('agent/etc/kubelet.conf.d/*'), *Path('/etc/rancher/rke2').glob('config.yaml*')]
    return not any(ALLOWED.search(file.read_text('utf-8', 'replace')) for file in files if file.is_file())


def describe() -> dict[str, object]:
    return {'kernel': os.uname().release, 'cgroupV1': refuses_cgroups()}
