"""Listens on the ports in the first argument while it runs the command in the other arguments.

The program `serve` answers each request. It gets PORT/PATH and the body, and prints the status, a space and the body.
If it prints nothing, the connection is closed without an answer.
"""

from __future__ import annotations

import ssl
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

CERTIFICATE = '/var/lib/rancher/rke2/server/tls/client-admin'
PLAIN_PORT = 2381


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get('Content-Length', 0))).decode()
        place = f'{self.connection.getsockname()[1]}{self.path}'
        output = subprocess.run(['serve', place, body], stdout=subprocess.PIPE, check=False).stdout
        if output:
            status, _, text = output.removesuffix(b'\n').partition(b' ')
            self.send_response(int(status))
            self.send_header('Content-Length', str(len(text)))
            self.end_headers()
            self.wfile.write(text)

    do_POST = do_GET
    do_PATCH = do_GET

    def log_message(self, format: str, *args: object) -> None:
        pass


def listen(port: int) -> None:
    server = ThreadingHTTPServer(('127.0.0.1', port), Handler)
    if port != PLAIN_PORT:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(CERTIFICATE + '.crt', CERTIFICATE + '.key')
        context.load_verify_locations(CERTIFICATE + '.crt')
        context.verify_mode = ssl.CERT_REQUIRED
        server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()


for number in sys.argv[1].split():
    listen(int(number))
sys.exit(subprocess.call(sys.argv[2:]))
