"""Sends HTTP requests to the parts of RKE2, without a proxy. Much cheaper than kubectl, so waits poll with this module."""

from __future__ import annotations

import json
import select
import ssl
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import lru_cache
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from pathlib import Path
from typing import Any, NamedTuple

from lib import node


class Identity(NamedTuple):
    """Paths in RKE2's folder server/tls: of the CA to trust, and of a client's certificate and key without their endings."""

    authority: str
    client: str


ADMINISTRATOR = Identity('server-ca.crt', 'client-admin')
API = '127.0.0.1', 6443, ADMINISTRATOR


class Response(NamedTuple):
    """Without an answer the status is 0, and `error` is the cause."""

    status: int
    body: str = ''
    error: Exception | None = None

    def json(self) -> dict[str, Any]:
        """The body, whatever the status; empty unless it is a JSON object."""
        try:
            parsed = json.loads(self.body)
        except ValueError:
            return {}
        return parsed if isinstance(parsed, dict) else {}


# Threads that start together would each load the certificates.
_loading = threading.Lock()


@lru_cache(8)
def _load_context(files: tuple[Path, ...], _changed_at: object) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(files[0])
    context.load_cert_chain(files[1], files[2])
    return context


def tls_context(identity: Identity) -> ssl.SSLContext:
    """Loads the certificates again only if they have changed. Raises OSError if they don't exist yet."""
    names = identity.authority, f'{identity.client}.crt', f'{identity.client}.key'
    files = tuple(node.DATA / 'server/tls' / name for name in names)
    with _loading:
        return _load_context(files, tuple(file.stat().st_ctime_ns for file in files))


def connect(host: str, port: int, identity: Identity | None, seconds: float) -> HTTPConnection:
    """An open connection, with TLS if there is an identity. Raises OSError."""
    if identity:
        context = tls_context(identity)
        connection: HTTPConnection = HTTPSConnection(host, port, timeout=seconds, context=context)
    else:
        connection = HTTPConnection(host, port, timeout=seconds)
    try:
        connection.connect()
    except ssl.CertificateError as error:
        # In Python 3.6, a certificate for another name is no OSError.
        raise OSError(str(error)) from error
    return connection


# Open connections that no request uses now. A TLS handshake costs both sides much more than a request.
_idle: dict[object, list[HTTPConnection]] = {}


def take_connection(key: object, seconds: float) -> HTTPConnection | None:
    """One that was kept under this key, unless the server has closed it since."""
    while True:
        try:
            connection = _idle[key].pop()
        except LookupError:
            return None
        if not select.select([connection.sock], [], [], 0)[0]:
            connection.sock.settimeout(seconds)
            return connection
        connection.close()


def keep_connection(key: object, connection: HTTPConnection) -> None:
    """Its last response must have been read to the end."""
    if connection.sock:
        _idle.setdefault(key, []).append(connection)


@contextmanager
def request(
    server: tuple[str, int, Identity | None],
    path: str,
    seconds: float,
    headers: Mapping[str, str] | None,
    method: str = 'GET',
    body: str | None = None,
) -> Iterator[HTTPResponse]:
    """Read the response to its end, as the connection is used again. Raises OSError or HTTPException."""
    connection = take_connection(server, seconds) or connect(*server, seconds)
    try:
        connection.request(method, path, body, dict(headers or {}))
        yield connection.getresponse()
    except BaseException:
        connection.close()
        raise
    keep_connection(server, connection)


def fetch(
    port: int,
    path: str,
    identity: Identity | None = None,
    *,
    seconds: float,
    body: str | None = None,
    headers: Mapping[str, str] | None = None,
    method: str = 'POST',
    host: str = '127.0.0.1',
) -> Response:
    """Sends a GET, or `method` if there is a body. `seconds` limits each silence. Never raises."""
    method = 'GET' if body is None else method
    try:
        with request((host, port, identity), path, seconds, headers, method, body) as response:
            return Response(response.status, response.read().decode(errors='replace'))
    except (OSError, HTTPException) as error:
        return Response(0, error=error)


def fetch_api(path: str, seconds: float) -> Response:
    """For a status from this server's API, which is 401 without an identity. pages.py reads objects."""
    return fetch(6443, path, ADMINISTRATOR, seconds=seconds)


def send_api(method: str, path: str, body: object, kind: str = 'json', seconds: float = 20) -> Response:
    """Writes through this server's own API server. `kind` ends the content type, such as merge-patch+json."""
    headers = {'Content-Type': f'application/{kind}'}
    return fetch(
        6443, path, ADMINISTRATOR, seconds=seconds, body=json.dumps(body), headers=headers, method=method
    )
