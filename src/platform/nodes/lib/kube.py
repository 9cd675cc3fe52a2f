"""Calls the API server on this server, as the administrator."""

from __future__ import annotations

import json
import re
import subprocess
from typing import Any, Dict

KUBECONFIG = '/etc/rancher/rke2/rke2.yaml'

Object = Dict[str, Any]


class KubeError(OSError):
    """kubectl has failed. The message is its last line."""

    @property
    def reason(self) -> str:
        """The reason in the API's Status, such as NotFound; empty if the API has not answered."""
        found = re.match(r'Error from server \((\w+)\)', str(self))
        return found[1] if found else ''


def run(*words: str, seconds: int = 20, stdin: str | None = None) -> subprocess.CompletedProcess[str]:
    """Runs kubectl, whatever its exit code. `seconds` limits each request; 0 sets no limit."""
    command = ['kubectl', '--kubeconfig', KUBECONFIG, f'--request-timeout={seconds}s', *words]
    return subprocess.run(
        # That option does not limit a stream.
        ['timeout', str(seconds), *command] if 'exec' in words else command,
        input=stdin or '',
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        encoding='utf-8',
        errors='replace',
        check=False,
    )


def kubectl(*words: str, seconds: int = 20, stdin: str | None = None) -> str:
    """The output of kubectl. Raises KubeError if it fails."""
    done = run(*words, seconds=seconds, stdin=stdin)
    if done.returncode:
        raise KubeError((done.stderr.strip().splitlines() or ['kubectl failed'])[-1][:300])
    return done.stdout


def get(path: str, seconds: int = 20) -> Object:
    """The object at a path of the API, such as /api/v1/nodes/a. Raises KubeError."""
    output = kubectl('get', '--raw', path, seconds=seconds)
    try:
        found: Object = json.loads(output)
    except ValueError as error:
        raise KubeError(f'{path} is not JSON: {error}') from error
    return found


def items(path: str, seconds: int = 20) -> list[Object]:
    """The objects of a list, such as /api/v1/nodes. Raises KubeError."""
    return list(get(path, seconds).get('items') or [])


def condition(resource: Object, kind: str) -> Object:
    """One of the conditions in an object's status; empty if it has none of that type."""
    conditions: list[Object] = resource.get('status', {}).get('conditions') or []
    return next((one for one in conditions if one['type'] == kind), {})


def is_ready(resource: Object) -> bool:
    """Whether a Node or a Pod is Ready."""
    return condition(resource, 'Ready').get('status') == 'True'


def owner_of(pod: Object) -> dict[str, str]:
    """The kind and name of its Deployment, or of another owner. A static pod is its own."""
    metadata = pod['metadata']
    owner = (metadata.get('ownerReferences') or [{'kind': 'Node'}])[0]
    suffix = '-' + metadata.get('labels', {}).get('pod-template-hash', '?')
    if owner['kind'] == 'ReplicaSet' and owner['name'].endswith(suffix):
        return {'kind': 'Deployment', 'name': owner['name'][: -len(suffix)]}
    if owner['kind'] == 'Node':
        return {'kind': 'Pod', 'name': metadata['name']}
    return {'kind': owner['kind'], 'name': owner['name']}
