"""Sends single requests to an API server as the administrator, for measurements: kubectl retries, and starts slowly."""

from __future__ import annotations

import json
import socket
import ssl
import time
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from typing import Any, Dict, NamedTuple, Optional

from lib import web

PORT = 6443

Found = Optional[Dict[str, Any]]


class Route(NamedTuple):
    """How to reach an API server, and how many seconds it has for an answer."""

    address: str
    seconds: float
    # The name in its certificate, if that is not the address.
    name: str = ''
    # Whether each request has a connection of its own, for which a load balancer chooses a server.
    is_new_client: bool = False


def admin_identity() -> ssl.SSLContext:
    """Raises OSError on a machine that is no server."""
    return web.tls_context(web.ADMINISTRATOR)


class Result(NamedTuple):
    """`found` is empty if the object does not exist, and None if the request has failed or took too long."""

    found: Found
    # Why there is no object.
    cause: str = ''


def send(identity: ssl.SSLContext, route: Route, method: str, path: str, body: object = None) -> Result:
    """Never retries and never raises. Only a connection that has just succeeded is used again."""
    started = time.monotonic()
    name = route.name or route.address
    connection = web.take_connection(route, route.seconds) or HTTPConnection(name, PORT)
    is_kept = False
    stage = 'connect'
    try:
        if not connection.sock:
            connection.sock = socket.create_connection((route.address, PORT), route.seconds)
            # Otherwise the body waits until the server has acknowledged the headers.
            connection.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            stage = 'handshake'
            connection.sock = identity.wrap_socket(connection.sock, server_hostname=name)
        stage = 'response'
        if body is None:
            connection.request(method, path)
        else:
            kind = 'application/merge-patch+json' if method == 'PATCH' else 'application/json'
            connection.request(method, path, json.dumps(body), {'Content-Type': kind})
        response = connection.getresponse()
        text = response.read().decode(errors='replace')
        if response.status not in (HTTPStatus.OK, HTTPStatus.CREATED):
            message = web.Response(response.status, text).json().get('message', response.reason)
            is_missing = response.status == HTTPStatus.NOT_FOUND
            return Result({} if is_missing else None, f'status {response.status}: {message}')
        if time.monotonic() - started >= route.seconds:
            return Result(None, 'answered too late')
        is_kept = not route.is_new_client
        return Result(json.loads(text))
    except (OSError, ValueError, HTTPException) as error:
        return Result(None, f'{stage}: {error}')
    finally:
        if is_kept:
            web.keep_connection(route, connection)
        else:
            connection.close()


def request(identity: ssl.SSLContext, route: Route, method: str, path: str) -> Found:
    """As `send`, without the cause of a failure."""
    return send(identity, route, method, path).found
