"""Runs the command of `exec`, or stops it. The caller repeats this until the command's directory has a result."""

from __future__ import annotations

import contextlib
import os
import shutil
import sys
import time

from lib import command, node

HOME = node.OWN_DATA / 'exec'
KEEP_SECONDS = 3600
# RKE2's documentation, "CLI tools". Only servers have the kubeconfig.
TOOLS = {
    'KUBECONFIG': '/etc/rancher/rke2/rke2.yaml',
    'CRI_CONFIG_FILE': str(node.DATA / 'agent/etc/crictl.yaml'),
    'CONTAINERD_ADDRESS': '/run/k3s/containerd/containerd.sock',
}


def delete_old_results() -> None:
    # Another command may be deleting them too.
    with contextlib.suppress(OSError):
        for result in HOME.glob(f'*/{command.RESULT}'):
            if result.stat().st_mtime < time.time() - KEEP_SECONDS:
                shutil.rmtree(result.parent)


request = command.read_request()
directory = HOME / request['id']
if sys.argv[1] == 'stop':
    node.answer({'stopped': command.stop(directory)})
else:
    delete_old_results()
    variables = {name: path for name, path in TOOLS.items() if os.path.exists(path)}
    command.run(directory, request, {**variables, 'CONTAINERD_NAMESPACE': 'k8s.io'})
