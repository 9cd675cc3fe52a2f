"""Deletes the outdated sandboxes of static pods."""

from __future__ import annotations

import json
import re
import subprocess
from contextlib import suppress
from pathlib import Path

from server import DATA, MANIFESTS

CONTAINERD = Path('/run/k3s/containerd/containerd.sock')


def crictl(*words: str) -> str:
    command = [str(DATA / 'bin/crictl'), '--runtime-endpoint', f'unix://{CONTAINERD}', '--timeout=5s', *words]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def read_uid(component: str) -> str | None:
    """None while RKE2 has not written the pod's manifest."""
    with suppress(FileNotFoundError):
        found = re.search(r'^  uid: "?(\w+)', (MANIFESTS / f'{component}.yaml').read_text(), re.M)
        return found[1] if found else None
    return None


def sync_static_pods() -> bool:
    """Deletes the outdated sandboxes of etcd and the API server. Returns whether both pods are current.

    RKE2 would do that before a pause of 20 s. After a reboot it may keep the stopped sandbox and delete the running one, again and again.
    """
    sandboxes = json.loads(crictl('pods', '--label', 'tier=control-plane', '--output', 'json'))['items']
    uids = {component: read_uid(component) for component in ('etcd', 'kube-apiserver')}
    current = 0
    for sandbox in sandboxes:
        component = sandbox['labels'].get('component')
        if component not in uids:
            continue
        if sandbox['state'] != 'SANDBOX_READY' or uids[component] not in (None, sandbox['metadata']['uid']):
            crictl('rmp', '--force', sandbox['id'])
        elif uids[component]:
            current += 1
    return current == len(uids)
