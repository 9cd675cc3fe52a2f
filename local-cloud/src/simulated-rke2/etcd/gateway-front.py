"""Serves etcd's JSON gateway on 2382 for as long as one etcd process runs, with errors in the form of etcd 3.6.

The etcd of a machine is usually older, and repeats the message of an error under the key `error`. From 3.6 on, an
error has only `code` and `message` (grpc-gateway v2, runtime/errors.go). Arguments: etcd's pid, and server/tls/etcd.
"""

from __future__ import annotations

import http.client
import json
import socket
import socketserver
import ssl
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler
from pathlib import Path

ETCD = ('127.0.0.1', 2379)
FRONT = ('127.0.0.1', 2382)
POLL_SECONDS = 0.1
PID, TLS = sys.argv[1], Path(sys.argv[2])


def etcd_runs() -> bool:
    try:
        # That of a zombie is empty.
        return bool(Path(f'/proc/{PID}/cmdline').read_bytes())
    except OSError:
        return False


def tls_context(purpose: ssl.Purpose, name: str) -> ssl.SSLContext:
    """Reads the files for each connection, as etcd does: RKE2 renews them while etcd runs."""
    context = ssl.create_default_context(purpose, cafile=TLS / 'server-ca.crt')
    context.load_cert_chain(TLS / f'{name}.crt', TLS / f'{name}.key')
    context.verify_mode = ssl.CERT_REQUIRED
    return context


def without_error_key(body: bytes) -> bytes:
    try:
        answer = json.loads(body)
    except ValueError:
        return body
    if not isinstance(answer, dict) or 'message' not in answer:
        return body
    return json.dumps({'code': answer.get('code'), 'message': answer['message']}).encode()


class Forward(BaseHTTPRequestHandler):
    protocol_version = 'HTTP/1.1'
    disable_nagle_algorithm = True

    def setup(self) -> None:
        context = tls_context(ssl.Purpose.CLIENT_AUTH, 'server-client')
        self.request = context.wrap_socket(self.request, server_side=True)
        self.etcd = http.client.HTTPSConnection(*ETCD, context=tls_context(ssl.Purpose.SERVER_AUTH, 'client'))
        super().setup()

    def finish(self) -> None:
        super().finish()
        self.etcd.close()
        self.request.close()

    def do_POST(self) -> None:
        self.etcd.request(
            self.command, self.path, self.rfile.read(int(self.headers.get('Content-Length', 0)))
        )
        response = self.etcd.getresponse()
        self.send_response_only(response.status)
        self.send_header('Content-Type', response.getheader('Content-Type', 'application/json'))
        # Watches and snapshots are streams.
        self.send_header('Transfer-Encoding', 'chunked')
        self.end_headers()
        if response.status != http.HTTPStatus.OK:
            self.send_chunk(without_error_key(response.read()))
        while chunk := response.read1(1 << 16):
            self.send_chunk(chunk)
        response.close()
        self.wfile.write(b'0\r\n\r\n')

    def do_GET(self) -> None:
        self.do_POST()

    def send_chunk(self, chunk: bytes) -> None:
        if chunk:
            self.wfile.write(b'%x\r\n%b\r\n' % (len(chunk), chunk))


class Front(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 64


def serve() -> None:
    """Listens once etcd does, and the front of a former etcd has ended."""
    while True:
        try:
            socket.create_connection(ETCD, 1).close()
            front = Front(FRONT, Forward)
        except OSError:
            time.sleep(POLL_SECONDS)
        else:
            front.serve_forever()


threading.Thread(target=serve, daemon=True).start()
while etcd_runs():
    time.sleep(POLL_SECONDS)
