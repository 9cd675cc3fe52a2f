"""Runs a program of lib/background.py in the foreground, in a time that passes only while all threads sleep.

Each request has that time in the header X-Seconds. A response with the header X-Hangs counts as none,
and one with X-Slow takes a second.
"""

import heapq
import itertools
import os
import socket
import threading
import time
from http.client import HTTPConnection

TIMEOUT_SECONDS = 3
now, epoch = 0.0, time.time()
sleepers, order = [], itertools.count()
RealThread, create_connection = threading.Thread, socket.create_connection
endheaders, getresponse = HTTPConnection.endheaders, HTTPConnection.getresponse


def schedule(seconds):
    turn = threading.Event()
    heapq.heappush(sleepers, (round(now + seconds, 6), next(order), turn))
    return turn


def wake_next():
    global now
    now, _, turn = heapq.heappop(sleepers)
    turn.set()


def sleep(seconds):
    turn = schedule(seconds)
    wake_next()
    turn.wait()


def create_thread(target, daemon):
    turn = schedule(0)

    def run():
        turn.wait()
        try:
            target()
        finally:
            wake_next()

    return RealThread(target=run, daemon=daemon)


def send_time(connection, *arguments, **options):
    connection.putheader('X-Seconds', str(now))
    connection.sock.settimeout(None)
    endheaders(connection, *arguments, **options)


def hang_or_respond(connection):
    response = getresponse(connection)
    if response.getheader('X-Slow'):
        sleep(1)
    if response.getheader('X-Hangs'):
        sleep(TIMEOUT_SECONDS)
        raise socket.timeout('timed out')
    return response


time.sleep, time.monotonic, time.time = sleep, lambda: now, lambda: epoch + now
threading.Thread = create_thread
socket.create_connection = lambda address, *_: create_connection(address)
HTTPConnection.endheaders, HTTPConnection.getresponse = send_time, hang_or_respond
os.fork = os.setsid = lambda: 0
