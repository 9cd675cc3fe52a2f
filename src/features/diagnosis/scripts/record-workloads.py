"""Starts a process that watches the cluster for one job, or gives the one that runs LIFE seconds from now.

It writes no file: read-workloads.py asks it through its socket. It also ends when that is deleted.
"""

from __future__ import annotations

import json
import os
import queue
import socket
import threading
import time
from contextlib import suppress

from lib import daemon, history, kube, logs, node, pages, recorder, releases, snapshot

SOURCES = [
    *(
        source
        for source in snapshot.SOURCES
        if source.name in history.DELETED and 'cilium' not in source.path
    ),
    snapshot.Source('pods', 'Pod', '/api/v1/pods', snapshot.pod),
    snapshot.Source('events', 'Event', '/api/v1/events', snapshot.event),
    snapshot.Source('releases', 'Secret', releases.PATH, releases.reduce),
]
SHARE_OF_CORE = 0.02
# Unused time is saved up to this, because a chart's pods all come and go at once.
BURST_SECONDS = 3.0
LOG_LINES = 200
LOG_BYTES = 16000
LOG_THREADS = 4
MAX_WAITING_LOGS = 200
MAX_PAUSE_SECONDS = 8

lock = threading.Lock()
throttling = threading.Lock()
requests: queue.Queue[tuple[kube.Object, bool]] = queue.Queue()
requested: set[history.Key] = set()
# The time of the processor that went unused, and is not saved.
forfeited = time.monotonic() * SHARE_OF_CORE - BURST_SECONDS


def throttle() -> None:
    """Waits while this process has used more than its share."""
    global forfeited
    with throttling:
        saved = time.monotonic() * SHARE_OF_CORE - forfeited - time.process_time()
        forfeited += max(0, saved - BURST_SECONDS)
        if saved < 0:
            time.sleep(-saved / SHARE_OF_CORE)


def request_log(log: kube.Object, is_failure: bool) -> None:
    if logs.key(log) not in requested and len(requested) < MAX_WAITING_LOGS:
        requested.add(logs.key(log))
        requests.put((log, is_failure))


recorded = history.History(request_log)


def read_logs() -> None:
    while True:
        log, is_failure = requests.get()
        throttle()
        requested.discard(logs.key(log))
        log = logs.read(log, LOG_LINES, LOG_BYTES, lambda: 8)
        with lock:
            recorded.note_log(log, is_failure)


def note(source: snapshot.Source, resource: kube.Object, is_deleted: bool = False) -> history.Key:
    throttle()
    with lock, suppress(*snapshot.ODD_SHAPE):
        if source.name != 'events':
            return recorded.note_object(source, resource, is_deleted)
        if not is_deleted:
            recorded.note_event(source.reduce(resource))
    return ()


def catch_up(source: snapshot.Source) -> str:
    """Lists the objects, and returns the version to watch from. Raises KubeError."""
    with lock:
        missing = recorded.keys_of(source.kind)
    # All kinds are listed at once, and a release may have a megabyte.
    for page in pages.read(source.path, lambda: 30, size=1 if source.name == 'releases' else 20):
        missing -= {note(source, resource) for resource in page.pop('items', None) or []}
    with lock:
        for key in missing:
            recorded.note_deletion(key)
    return str(page['metadata']['resourceVersion'])


def follow(source: snapshot.Source) -> None:
    version, pause = '', 0.25
    while True:
        try:
            version = version or catch_up(source)
            for change in pages.watch(source.path, version):
                version, pause = change['object']['metadata']['resourceVersion'], 0.25
                if change['type'] != 'BOOKMARK':
                    note(source, change.pop('object'), change['type'] == 'DELETED')
        except kube.KubeError as error:
            # The simulated RKE2 lacks some kinds.
            if error.reason == 'NotFound' and not version:
                return
            # After a restore, the version may also be too new.
            if error.reason in ('Gone', 'Timeout'):
                version = ''
            pause = min(pause * 2, MAX_PAUSE_SECONDS)
        time.sleep(pause)


def answer(connection: socket.socket) -> int:
    """Returns for how many seconds the request keeps the recorder alive."""
    connection.settimeout(recorder.SECONDS)
    with connection, connection.makefile('rwb') as stream:
        request = json.loads(stream.readline())
        with lock:
            recorded.logs_of.update(request.get('logsOf', []))
            lists = {} if request else {name: store.entries() for name, store in recorded.kept.items()}
        stream.write(json.dumps({'since': recorded.since}).encode() + b'\n')
        for name, entries in lists.items():
            for _, packed in entries:
                stream.write(json.dumps([name, history.unpack(packed)]).encode() + b'\n')
        return int(request.get('seconds', 0))


def serve(listener: socket.socket, inode: int, seconds: int) -> None:
    until = time.monotonic() + seconds
    listener.settimeout(1)
    with suppress(FileNotFoundError):
        # If a command is delivered twice at once, the later process replaces the socket.
        while os.stat(recorder.SOCKET).st_ino == inode:
            if time.monotonic() > until:
                os.unlink(recorder.SOCKET)
                return
            with suppress(OSError, ValueError):
                until = max(until, answer(listener.accept()[0]) + time.monotonic())


def main() -> None:
    logs_of, seconds = node.setting('LOGS_OF').split(), int(node.setting('LIFE'))
    running = recorder.ask({'logsOf': logs_of, 'seconds': seconds})
    if running:
        node.answer({**running, 'end': True})
        return
    with suppress(FileNotFoundError):
        os.unlink(recorder.SOCKET)
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(recorder.SOCKET)
    listener.listen()
    inode = os.stat(recorder.SOCKET).st_ino
    if daemon.fork():
        node.answer({'since': recorded.since, 'end': True})
        return
    recorded.logs_of.update(logs_of)
    for source in SOURCES:
        threading.Thread(target=follow, args=(source,), daemon=True).start()
    for _ in range(LOG_THREADS):
        threading.Thread(target=read_logs, daemon=True).start()
    serve(listener, inode, seconds)
    os._exit(0)


main()
