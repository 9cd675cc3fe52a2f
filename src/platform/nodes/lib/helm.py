"""Reads the state of RKE2's Helm releases, which their Jobs don't tell.

With the policy `retry`, a Job that finds a failed release succeeds whatever Helm does (k3s-io/klipper-helm, entry). It is then replaced,
until the release is deployed (k3s-io/helm-controller, pkg/controllers/chart/chart.go).
"""

from __future__ import annotations

from contextlib import suppress
from typing import Callable, NamedTuple

from lib import kube, pages, pods

SYSTEM = '/api/v1/namespaces/kube-system'
# The rows of a table have only metadata, so the data of Helm's Secrets stays in the API server.
AS_TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io'
# To list Helm's releases, the API server decrypts every chart.
POLLS_PER_LISTING = 10


class Release(NamedTuple):
    """`status` is that of its last revision. `failures` counts the attempts that have failed since it was last deployed."""

    name: str
    status: str
    failures: int


def job_of(release: Release) -> str:
    return f'helm-install-{release.name}'


def describe(release: Release) -> str:
    return f'the Helm release {release.name} is {release.status}'


def _summarize(name: str, statuses: dict[int, str]) -> Release:
    # Helm deletes old revisions, so they can't be counted.
    last = {status: revision for revision, status in sorted(statuses.items())}
    return Release(name, statuses[max(statuses)], max(0, last.get('failed', 0) - last.get('deployed', 0)))


def undeployed_releases() -> list[Release]:
    """RKE2's releases whose last revision is not deployed. Raises KubeError."""
    table = pages.get(f'{SYSTEM}/secrets?labelSelector=owner%3Dhelm', 10, AS_TABLE, missing_ok=True)
    histories: dict[str, dict[int, str]] = {}
    for row in table.get('rows') or []:
        labels = row['object']['metadata']['labels']
        name, revision, status = (labels.get(key, '') for key in ('name', 'version', 'status'))
        if name.startswith('rke2-') and revision.isdigit() and status:
            histories.setdefault(name, {})[int(revision)] = status
    releases = [_summarize(name, statuses) for name, statuses in histories.items()]
    return [release for release in releases if release.status != 'deployed']


def read_error(name: str) -> str:
    """Helm's error in the log of the current Job; empty before Helm has ended, and once that Job is replaced."""
    with suppress(kube.KubeError):
        for pod in pages.items(f'{SYSTEM}/pods?labelSelector=job-name%3Dhelm-install-{name}', 3):
            log = pages.chunks(f'{SYSTEM}/pods/{pod["metadata"]["name"]}/log?tailLines=20', 3)
            reason = pods.crash_reason(b''.join(log).decode(errors='replace'))
            if reason.startswith('Error: '):
                return reason
    return ''


class Releases:
    """Follows the releases that are not deployed, by the names of their Jobs. A Job's log soon vanishes, so Helm's errors are kept."""

    def __init__(self, is_awaited: Callable[[str], object]) -> None:
        self.is_awaited = is_awaited
        self.polls = 0
        self.undeployed: dict[str, Release] = {}
        self.errors: dict[str, str] = {}

    def failing(self) -> dict[str, Release]:
        return {job: release for job, release in self.undeployed.items() if release.failures}

    def poll(self, is_rest_ready: bool) -> None:
        if is_rest_ready or self.failing() or self.polls % POLLS_PER_LISTING == 0:
            self.undeployed = {
                job_of(release): release
                for release in undeployed_releases()
                if self.is_awaited(job_of(release)) and not release.status.startswith('uninstall')
            }
        self.polls += 1
        for job, release in self.failing().items():
            self.errors[job] = read_error(release.name) or self.errors.get(job, '')

    def crashes(self) -> list[kube.Object]:
        return [
            {'name': job, 'id': job, 'release': one.name, 'runs': one.failures, 'reason': self.errors[job]}
            for job, one in self.failing().items()
            if self.errors[job]
        ]
