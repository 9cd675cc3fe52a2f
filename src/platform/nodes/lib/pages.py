"""The reader of Kubernetes objects, from this server's API. It keeps connections open: kubectl would take far longer."""

from __future__ import annotations

import json
import socket
import time
from contextlib import contextmanager
from http.client import HTTPException, HTTPResponse
from typing import Callable, Iterator, Union
from urllib.parse import urlencode

from lib import kube, web

WHOLE = 'application/json, */*'
METADATA = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, application/json'
CHUNK = 65536
WATCH_SECONDS = 300

# The seconds that a request may take, or a function for them that raises KubeError if none are left.
Limit = Union[float, Callable[[], int]]


def _seconds(limit: Limit) -> float:
    return limit() if callable(limit) else limit


def _refusal(status: kube.Object, code: int) -> kube.KubeError:
    reason = str({404: 'NotFound', 410: 'Gone'}.get(code) or status.get('reason') or code)
    return kube.KubeError(
        f'Error from server ({reason}): {status.get("message", "")}'[:400].rstrip(': '), reason
    )


@contextmanager
def _open(path: str, limit: Limit, accept: str) -> Iterator[HTTPResponse]:
    try:
        for retries in 2, 1, 0:
            seconds = _seconds(limit)
            with web.request(web.API, path, seconds, {'Accept': accept}) as response:
                if response.status == 200:
                    yield response
                    return
                status = web.Response(response.status, response.read().decode(errors='replace')).json()
            if response.status != 429 or not retries:
                raise _refusal(status, response.status)
            time.sleep(0.5)
    except kube.KubeError:
        raise
    except socket.timeout as error:
        raise kube.KubeError(f'no answer in {seconds} s') from error
    except (OSError, HTTPException, ValueError) as error:
        raise kube.KubeError(str(error)) from error


def chunks(path: str, limit: Limit, accept: str = WHOLE) -> Iterator[bytes]:
    """The body of an answer. Raises KubeError."""
    with _open(path, limit, accept) as response:
        for chunk in iter(lambda: response.read(CHUNK), b''):
            yield chunk
            if len(chunk) == CHUNK:
                _seconds(limit)


def get(path: str, limit: Limit = 20, accept: str = WHOLE, *, missing_ok: bool = False) -> kube.Object:
    """With `missing_ok`, empty if there is no such object or kind. Raises KubeError."""
    try:
        return dict(json.loads(b''.join(chunks(path, limit, accept))))
    except kube.KubeError as error:
        if missing_ok and error.reason == 'NotFound':
            return {}
        raise
    except (ValueError, TypeError, RecursionError) as error:
        raise kube.KubeError(f'{path} is not JSON: {error}') from error


def items(
    path: str, limit: Limit = 20, accept: str = WHOLE, *, missing_ok: bool = False
) -> list[kube.Object]:
    """A short list, in one request. Raises KubeError."""
    return list(get(path, limit, accept, missing_ok=missing_ok).get('items') or [])


def _with_query(path: str, query: kube.Object) -> str:
    return path + ('&' if '?' in path else '?') + urlencode(query)


def read(
    path: str, limit: Limit, accept: str = WHOLE, size: int = 500, *, missing_ok: bool = False
) -> Iterator[kube.Object]:
    """A list in pages, so that a large cluster does not fill the server's memory. Raises KubeError."""
    query: kube.Object = {'limit': size}
    while query.get('continue', True):
        page = get(_with_query(path, query), limit, accept, missing_ok=missing_ok)
        yield page
        query['continue'] = page.get('metadata', {}).get('continue')


def each(
    path: str, limit: Limit = 20, accept: str = WHOLE, *, missing_ok: bool = False
) -> Iterator[kube.Object]:
    """The objects of a long list. Raises KubeError."""
    for page in read(path, limit, accept, missing_ok=missing_ok):
        yield from page.get('items') or []


def watch(path: str, version: str) -> Iterator[kube.Object]:
    """The changes of a list, for some minutes. Raises KubeError, with the reason Gone for an old version."""
    query = {'resourceVersion': version, 'allowWatchBookmarks': 'true', 'timeoutSeconds': WATCH_SECONDS}
    with _open(_with_query(path, {'watch': 'true', **query}), WATCH_SECONDS + 30, WHOLE) as response:
        for change in map(json.loads, response):
            if change['type'] == 'ERROR':
                raise _refusal(change['object'], change['object'].get('code', 0))
            yield change
