"""Reads much from this server's API. Each thread keeps its connection: kubectl would take far longer."""

from __future__ import annotations

import json
import threading
import time
from http import HTTPStatus
from http.client import HTTPException, HTTPResponse
from typing import Callable, Iterator
from urllib.parse import urlencode

from lib import kube, web

WHOLE = 'application/json, */*'
METADATA = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, application/json'
CHUNK = 65536
WATCH_SECONDS = 300

# The seconds that the next request may take. Raises KubeError if there are none.
Limit = Callable[[], int]

_thread = threading.local()


def _close() -> None:
    if getattr(_thread, 'connection', None):
        _thread.connection.close()
    _thread.connection = None


def _send(path: str, seconds: int, accept: str) -> HTTPResponse:
    is_reused = getattr(_thread, 'connection', None) and _thread.connection.sock
    if not is_reused:
        _thread.connection = web.connect('127.0.0.1', 6443, web.ADMINISTRATOR, seconds)
    started = time.monotonic()
    try:
        _thread.connection.sock.settimeout(seconds)
        _thread.connection.request('GET', path, headers={'Accept': accept})
        response: HTTPResponse = _thread.connection.getresponse()
        return response
    except (OSError, HTTPException):
        _close()
        # The server closes idle connections.
        if is_reused and time.monotonic() - started < seconds:
            return _send(path, seconds, accept)
        raise


def _refusal(status: kube.Object, code: int) -> kube.KubeError:
    reason = {404: 'NotFound', 410: 'Gone'}.get(code) or status.get('reason') or code
    return kube.KubeError(f'Error from server ({reason}): {status.get("message", "")}'[:400])


def _open(path: str, limit: Limit, accept: str, retries: int = 2) -> HTTPResponse:
    response = _send(path, limit(), accept)
    if response.status == HTTPStatus.OK:
        return response
    status = web.Response(response.status, response.read().decode(errors='replace')).json()
    if response.status != HTTPStatus.TOO_MANY_REQUESTS or not retries:
        raise _refusal(status, response.status)
    time.sleep(0.5)
    return _open(path, limit, accept, retries - 1)


def chunks(path: str, limit: Limit, accept: str = WHOLE) -> Iterator[bytes]:
    """The body of an answer. Read it to its end. Raises KubeError."""
    try:
        response = _open(path, limit, accept)
        for chunk in iter(lambda: response.read(CHUNK), b''):
            yield chunk
            if len(chunk) == CHUNK:
                limit()
    except (OSError, HTTPException) as error:
        _close()
        raise kube.KubeError(str(error)) from error


def get(path: str, limit: Limit, accept: str = WHOLE) -> kube.Object:
    """Raises KubeError."""
    try:
        return dict(json.loads(b''.join(chunks(path, limit, accept))))
    except (ValueError, TypeError, RecursionError) as error:
        raise kube.KubeError(f'{path} is not JSON: {error}') from error


def _with_query(path: str, query: kube.Object) -> str:
    return path + ('&' if '?' in path else '?') + urlencode(query)


def read(path: str, limit: Limit, accept: str = WHOLE, size: int = 500) -> Iterator[kube.Object]:
    """A list in pages, so that a large cluster does not fill the server's memory. Raises KubeError."""
    query: kube.Object = {'limit': size}
    while query.get('continue', True):
        page = get(_with_query(path, query), limit, accept)
        yield page
        query['continue'] = page.get('metadata', {}).get('continue')


def items(path: str, limit: Limit, accept: str = WHOLE) -> Iterator[kube.Object]:
    """The objects of a list. Raises KubeError."""
    for page in read(path, limit, accept):
        yield from page.get('items') or []


def watch(path: str, version: str) -> Iterator[kube.Object]:
    """The changes of a list, for some minutes. Raises KubeError, with the reason Gone for an old version."""
    query = {'resourceVersion': version, 'allowWatchBookmarks': 'true', 'timeoutSeconds': WATCH_SECONDS}
    try:
        for line in _open(_with_query(path, {'watch': 'true', **query}), lambda: WATCH_SECONDS + 30, WHOLE):
            change = json.loads(line)
            if change['type'] == 'ERROR':
                raise _refusal(change['object'], change['object'].get('code', 0))
            yield change
    except (OSError, HTTPException, ValueError) as error:
        raise kube.KubeError(str(error)) from error
    finally:
        _close()
