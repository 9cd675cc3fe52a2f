"""throttled-reads.py PROGRAM COUNT

Runs the nodes' PROGRAM that many times in virtual time, and throttles every request. Prints the seconds at
which each run has made its attempts, and the last error.
"""

import io
import json
import random
import sys
import time
import urllib.error

runs, now, message = [], 0.0, ''


def sleep(seconds):
    global now
    now += seconds


def http(url, *_):
    runs[-1].append(round(now, 3))
    body = b'{"__type":"ThrottlingException","message":"Rate exceeded"}'
    raise urllib.error.HTTPError(url, 400, '', {}, io.BytesIO(body))


program = {}
exec(sys.argv[1], program)
program.update(http=http, caller=lambda: ('eu-west-1', None, {}), signed_headers=lambda *_: {})
time.sleep, time.monotonic = sleep, lambda: now
random.seed(1)
for _ in range(int(sys.argv[2])):
    now = 0.0
    runs.append([])
    try:
        program['main']('get', '/token')
    except SystemExit as error:
        message = error.code
print(json.dumps({'runs': runs, 'message': message}))
