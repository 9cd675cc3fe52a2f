"""Listens on the ports in the first argument while it runs the command in the other arguments.

The program `serve` answers each request. It gets PORT/PATH and the body, and prints the status, a space and the body.
If it prints nothing, the connection is closed without an answer.
"""

from __future__ import annotations

import ssl
import subprocess
import sys
import threading
from socketserver import StreamRequestHandler, ThreadingTCPServer

CERTIFICATE = '/var/lib/rancher/rke2/server/tls/client-admin'
PLAIN_PORT = 2381


class Server(ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 64


# The import of http.server would take as long as many a script.
class Handler(StreamRequestHandler):
    disable_nagle_algorithm = True

    def handle(self) -> None:
        request, length = self.rfile.readline().decode().split(), 0
        if not request:
            return
        while header := self.rfile.readline().strip().lower():
            if header.startswith(b'content-length:'):
                length = int(header.partition(b':')[2])
        place, body = f'{self.connection.getsockname()[1]}{request[1]}', self.rfile.read(length).decode()
        output = subprocess.run(['serve', place, body], stdout=subprocess.PIPE, check=False).stdout
        if output:
            status, _, text = output.removesuffix(b'\n').partition(b' ')
            self.wfile.write(b'HTTP/1.0 %s -\r\nContent-Length: %d\r\n\r\n%s' % (status, len(text), text))


def listen(port: int) -> None:
    server = Server(('127.0.0.1', port), Handler)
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
