"""Reads the ends of containers' logs."""

from __future__ import annotations

from typing import Collection

from lib import kube, pages, redaction

# This limit cuts the end off, so it only protects the server from lines that never end.
MAX_READ = 20000000


def is_asked(namespace: str, logs_of: Collection[str]) -> bool:
    return '*' in logs_of or namespace in logs_of


def key(log: kube.Object) -> tuple[str, str, str, bool]:
    return log['namespace'], log['pod'], log['container'], log['previous']


def of_pod(resource: kube.Object) -> list[kube.Object]:
    """A container that waits has no current log: the kubelet would return the previous one again."""
    names = {'namespace': resource['metadata']['namespace'], 'pod': resource['metadata']['name']}
    return [
        {**names, 'container': status['name'], 'previous': field == 'lastState'}
        for status in kube.container_statuses(resource)
        for field in ('lastState', 'state')
        if {'terminated', 'running'} & set(status.get(field, {}))
    ]


def read(log: kube.Object, lines: int, longest: int, limit: pages.Limit) -> kube.Object:
    """The log with its last lines, of at most `longest` bytes and without secrets, or with a fault."""
    path = '/api/v1/namespaces/{namespace}/pods/{pod}/log?container={container}'.format(**log)
    path += f'&tailLines={lines + 1}&limitBytes={MAX_READ}' + ('&previous=true' if log['previous'] else '')
    tail, size = b'', 0
    try:
        for chunk in pages.chunks(path, limit):
            tail, size = (tail + chunk)[-longest:], size + len(chunk)
    except kube.KubeError as error:
        return {**log, 'text': '', 'cut': False, 'fault': redaction.redact(str(error))}
    # The kubelet's own words for a container that it has just replaced, with status 200.
    if tail.startswith((b'unable to retrieve container logs for ', b'failed to try resolving symlinks')):
        return {**log, 'text': '', 'cut': False, 'fault': 'the container has been deleted'}
    # A line that was cut is left out, because it could be the second half of a secret.
    end = b''.join(tail.splitlines(keepends=True)[size > longest :][-lines:])
    text = end.decode(errors='replace').replace('\r\n', '\n').replace('\r', '\n')
    return {**log, 'text': redaction.redact(text), 'cut': len(end) < size}
