"""Requests URL up to ten times a second in the background, at ADDRESS and PORT.

Fails with the reason if one of the first FIRST requests does.
"""

from __future__ import annotations

import socket
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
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
        address = (node.setting('ADDRESS').strip('[]'), int(node.setting('PORT')))
        connection.sock = socket.create_connection(address, TIMEOUT_SECONDS)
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


def probe_later(periods: int) -> tuple[bool, str]:
    time.sleep(periods * PERIOD_SECONDS)
    return probe()


def main() -> None:
    count = int(node.setting('FIRST'))
    with ThreadPoolExecutor(count) as pool:
        results = list(pool.map(probe_later, range(count)))
    failures = [detail for succeeded, detail in results if not succeeded]
    if failures:
        share = f'{len(failures)} of {count} requests failed: ' if len(failures) < count else ''
        node.fail(share + failures[0])
    background.detach(log)
    background.sample(lambda: probe()[0], may_rest=bool(node.setting('MAY_REST')))
    log.wait_until_over()


main()
