"""Answers for the other nodes in the event loop of check-node.py, and gives that loop a virtual clock.

With both ends in one loop, nothing more can arrive once it is idle. Its clock then jumps to the next timeout.
"""

import asyncio
import selectors

now = 0.0
ignored_once = set()


class Selector(selectors.DefaultSelector):
    def select(self, timeout=None):
        global now
        # The kernel may deliver a local packet just after its sender has returned.
        events = super().select(timeout and 0.05)
        if timeout and not events:
            now += timeout
        return events


class Loop(asyncio.SelectorEventLoop):
    def time(self):
        return now


class Responder(asyncio.Protocol):
    def connection_made(self, transport):
        self.transport = transport

    def data_received(self, data):
        host = self.transport.get_extra_info('sockname')[0]
        if host.startswith('10.9.4.') and host not in ignored_once:
            ignored_once.add(host)
            return
        status = '200 OK' if data.startswith(b'GET /hello ') else '404 Not Found'
        if host.startswith('10.9.3.'):
            status = '503 Service Unavailable'
        self.transport.write(f'HTTP/1.1 {status}\r\n\r\n'.encode())
        self.transport.close()


loop = Loop(Selector())
for address, port in ('0.0.0.0', 2380), ('0.0.0.0', 10250), ('0.0.0.0', 4240), ('127.0.0.1', 6443):
    loop.run_until_complete(loop.create_server(Responder, address, port, backlog=4096))
asyncio.new_event_loop = lambda: loop
