"""An API server with lists, watches and logs, which plays the steps of a scenario. See api-machine.ts."""

import glob
import json
import os
import queue
import socket
import ssl
import subprocess
import sys
import threading
import time
from contextlib import suppress
from pathlib import Path
from socketserver import StreamRequestHandler, ThreadingTCPServer
from urllib.parse import parse_qsl, urlsplit

CERTIFICATE = '/var/lib/rancher/rke2/server/tls/client-admin'
HOME = Path(os.environ['FAKE'])
WATCHED_KINDS = 14

scenario = json.loads((HOME / 'scenario').read_text())
lists, watches, history = scenario['lists'], {}, {'version': 1, 'oldest': 0}


def answer(path, query, accept):
    *_, parent, name = path.split('/')
    if name == 'log':
        text = scenario['logs'].get('previous' if 'previous' in query else 'current')
        exists = any(pod['metadata']['name'] == parent for pod in lists['pods'])
        return (200, text) if exists and text else (404, {'message': 'no such log'})
    if parent in lists:
        return 200, next(item for item in lists[parent] if item['metadata']['name'] == name)
    items = lists.get(name, [])
    if items is None:
        return 500, {'reason': 'InternalError', 'message': 'connection refused'}
    start = int(query.get('continue', 0))
    end = start + int(query.get('limit', len(items)))
    page = [
        {'metadata': item['metadata']} if 'PartialObject' in accept else item for item in items[start:end]
    ]
    metadata = {'resourceVersion': str(history['version']), 'continue': str(end) if items[end:] else ''}
    return 200, {'metadata': metadata, 'items': page}


class Handler(StreamRequestHandler):
    disable_nagle_algorithm = True

    def handle(self):
        with suppress(OSError):
            while request := self.rfile.readline().decode().split():
                headers = b''.join(iter(lambda: self.rfile.readline().strip(), b'')).decode()
                with open(HOME / 'calls', 'a') as calls:
                    calls.write(request[1] + (' metadata\n' if 'PartialObject' in headers else '\n'))
                url = urlsplit(request[1])
                query = dict(parse_qsl(url.query))
                if 'watch' in query:
                    return self.watch(url.path.split('/')[-1], int(query['resourceVersion']))
                status, body = answer(url.path, query, headers)
                data = (body if isinstance(body, str) else json.dumps(body)).encode()
                self.wfile.write(b'HTTP/1.1 %d -\r\nContent-Length: %d\r\n\r\n%s' % (status, len(data), data))

    def watch(self, name, version):
        changes = [{'type': 'ERROR', 'object': {'code': 410, 'reason': 'Expired'}}]
        if version >= history['oldest']:
            watches[name] = queue.Queue()
            changes = iter(watches[name].get, None)
        self.wfile.write(b'HTTP/1.1 200 -\r\nTransfer-Encoding: chunked\r\n\r\n')
        for change in changes:
            line = json.dumps(change).encode() + b'\n'
            self.wfile.write(b'%x\r\n%s\r\n' % (len(line), line))


def wait_for(what, is_done):
    deadline = time.monotonic() + 60
    while not is_done():
        if time.monotonic() > deadline:
            sys.exit(f'waited in vain for {what}')
        time.sleep(0.05)


def recorded():
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(glob.glob('/dev/shm/*.sock')[0])
        connection.sendall(b'{}\n')
        return connection.makefile().read()


def await_watches():
    wait_for('the watches', lambda: len(watches) == WATCHED_KINDS)


def change(kind, name, item):
    await_watches()
    history['version'] += 1
    item['metadata']['resourceVersion'] = str(history['version'])
    others = [other for other in lists.get(name, []) if other['metadata']['uid'] != item['metadata']['uid']]
    lists[name] = others if kind == 'DELETED' else [*others, item]
    watches[name].put({'type': kind, 'object': item})


def restart(changed):
    await_watches()
    lists.update(changed)
    history['oldest'] = history['version'] = history['version'] + 1
    for name in list(watches):
        watches.pop(name).put(None)


def run(command):
    scenario['last'] = subprocess.run(['/bin/sh', '-c', command], stdout=subprocess.PIPE, text=True)


STEPS = {
    'change': change,
    'restart': restart,
    'run': run,
    'logs': lambda logs: scenario.update(logs=logs),
    'until': lambda text: wait_for(text, lambda: text in recorded()),
    'ended': lambda: wait_for('the end', lambda: 'rke2-action' not in Path('/proc/net/unix').read_text()),
}

ThreadingTCPServer.daemon_threads, ThreadingTCPServer.request_queue_size = True, 64
server = ThreadingTCPServer(('127.0.0.1', 6443), Handler)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(CERTIFICATE + '.crt', CERTIFICATE + '.key')
server.socket = context.wrap_socket(server.socket, server_side=True)
threading.Thread(target=server.serve_forever, daemon=True).start()
try:
    for step, *arguments in scenario['steps']:
        STEPS[step](*arguments)
finally:
    (HOME / 'sockets').write_text(' '.join(glob.glob('/dev/shm/*.sock')))
    for left in glob.glob('/dev/shm/*.sock'):
        os.unlink(left)
print(scenario['last'].stdout, end='', flush=True)
os._exit(scenario['last'].returncode)
