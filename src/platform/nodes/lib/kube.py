"""Runs kubectl on this server, as the administrator, and looks into objects. pages.py reads them."""

from __future__ import annotations

import calendar
import re
import subprocess
from typing import Any, Dict

KUBECONFIG = '/etc/rancher/rke2/rke2.yaml'
TIME = r'([12]\d{3})-(0[1-9]|1[0-2])-(\d\d)[T ](\d\d):(\d\d):(\d\d)(\.\d+)?(?:([+-])(\d\d):(\d\d))?'

Object = Dict[str, Any]


class KubeError(OSError):
    """A request has failed. `reason` is that of the API's Status, such as NotFound; empty if the API has not answered."""

    def __init__(self, message: str, reason: str = '') -> None:
        super().__init__(message)
        self.reason = reason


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
        line = (done.stderr.strip().splitlines() or ['kubectl failed'])[-1][:300]
        raise KubeError(line, *re.findall(r'^Error from server \((\w+)\)', line))
    return done.stdout


def condition(resource: Object, kind: str) -> Object:
    """One of the conditions in an object's status; empty if it has none of that type."""
    conditions: list[Object] = resource.get('status', {}).get('conditions') or []
    return next((one for one in conditions if one['type'] == kind), {})


def is_ready(resource: Object) -> bool:
    """Whether a Node or a Pod is Ready."""
    return condition(resource, 'Ready').get('status') == 'True'


def container_statuses(pod: Object) -> list[Object]:
    status = pod.get('status', {})
    return [*(status.get('initContainerStatuses') or []), *(status.get('containerStatuses') or [])]


def parse_time(stamp: object) -> float:
    """Seconds since the epoch, of a time such as 2026-01-02T03:04:05.678Z or one with an offset; 0 for anything else."""
    found = re.match(TIME, stamp) if isinstance(stamp, str) else None
    if not found:
        return 0
    *parts, fraction, sign, hours, minutes = found.groups('0')
    offset = int(sign + hours) * 3600 + int(sign + minutes) * 60
    return calendar.timegm(tuple(map(int, parts))) + float(fraction) - offset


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
