"""Requests URL ten times a second in the background, at ADDRESS if that is set. Fails with the reason if the first request does."""

from __future__ import annotations

import socket
import ssl
import time
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlsplit

from lib import background, node

URL = urlsplit(node.setting('URL'))
PERIOD_SECONDS = 0.1
TIMEOUT_SECONDS = 3

# As with the kubelet's probes, no certificate is verified, and a status from 200 to 399 is a success.
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
log = background.Log('probe')


def fetch() -> tuple[bool, str]:
    """Whether it succeeded, and the status or the error. Each request has a connection of its own, so that it may reach any replica."""
    connection = HTTPConnection(URL.netloc)
    try:
        port = URL.port or (443 if URL.scheme == 'https' else 80)
        connection.sock = socket.create_connection(
            (node.setting('ADDRESS') or URL.hostname, port), TIMEOUT_SECONDS
        )
        if URL.scheme == 'https':
            connection.sock = tls.wrap_socket(connection.sock, server_hostname=URL.hostname)
        path = URL.path + ('?' + URL.query if URL.query else '')
        connection.request('GET', path, headers={'User-Agent': 'rke2-action-probe'})
        status = connection.getresponse().status
    except socket.timeout:
        return False, f'no answer in {TIMEOUT_SECONDS} s'
    except (OSError, HTTPException) as error:
        return False, getattr(error, 'strerror', None) or type(error).__name__
    finally:
        connection.close()
    return HTTPStatus.OK <= status < HTTPStatus.BAD_REQUEST, f'status {status}'


def probe() -> tuple[bool, str]:
    started = time.monotonic()
    succeeded, detail = fetch()
    log.note_request('probe', succeeded, started, detail)
    return succeeded, detail


def main() -> None:
    succeeded, detail = probe()
    if not succeeded:
        node.fail(detail)
    background.detach(log)
    background.at_rate(PERIOD_SECONDS, probe)
    log.wait_until_over()


main()
