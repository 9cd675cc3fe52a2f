"""What a runner finds around it. `web` answers on ports 80 and 81, `dns` plays systemd-resolved's stub."""

import socket
import socketserver
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

# Another address for each transport shows which one was used.
BY_UDP, BY_TCP = '203.0.113.10', '203.0.113.11'


class Web(BaseHTTPRequestHandler):
    def do_GET(self):
        segment = self.connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(
            str(segment).encode() if self.path == '/mss' else b'hello ' + self.client_address[0].encode()
        )

    def log_message(self, *_):
        pass


def answer(query, address):
    question = query[12 : query.index(b'\0', 12) + 5]
    is_known = question.lower().startswith(b'\x03web\x07example\0')
    has_record = is_known and question[-4:-2] == b'\0\1'
    header = query[:2] + bytes([0x81, 0x80 if is_known else 0x83, 0, 1, 0, has_record, 0, 0, 0, 0])
    record = b'\xc0\x0c\0\1\0\1\0\0\0\1\0\4' + socket.inet_aton(address)
    return header + question + (record if has_record else b'')


class Udp(socketserver.BaseRequestHandler):
    def handle(self):
        self.request[1].sendto(answer(self.request[0], BY_UDP), self.client_address)


class Tcp(socketserver.StreamRequestHandler):
    def handle(self):
        reply = answer(self.rfile.read(int.from_bytes(self.rfile.read(2), 'big')), BY_TCP)
        self.wfile.write(len(reply).to_bytes(2, 'big') + reply)


if sys.argv[1] == 'web':
    servers = [HTTPServer(('', port), Web) for port in (80, 81)]
else:
    servers = [
        socketserver.UDPServer(('127.0.0.53', 53), Udp),
        socketserver.TCPServer(('127.0.0.53', 53), Tcp),
    ]
for server in servers:
    threading.Thread(target=server.serve_forever, daemon=True).start()
print('ready', flush=True)
sys.stdin.read()
