"""token-readers.py PROGRAM LOAD

Runs the nodes' PROGRAM in virtual time, in one thread for each agent. LOAD is JSON: `agents` start within
`spread` seconds, and each `reads` the parameter /token that many times. The cloud takes its time from the
file `clock`. Prints the errors, and when the last agent ended.
"""

import heapq
import io
import json
import random
import sys
import threading
import time
from contextlib import redirect_stdout
from pathlib import Path
from typing import Any
from unittest.mock import patch

LOAD = json.loads(sys.argv[2])
now = 0.0
sleepers: list[tuple[float, float, threading.Event]] = []
errors: list[str] = []
ended = threading.Event()
program: dict[str, Any] = {}


def wake_next() -> None:
    """Only one agent runs at a time: the one whose pause ends first."""
    global now
    if not sleepers:
        return ended.set()
    now, _, turn = heapq.heappop(sleepers)
    Path(LOAD['clock']).write_text(str(now))
    turn.set()


def sleep(seconds: float) -> None:
    turn = threading.Event()
    heapq.heappush(sleepers, (now + seconds, random.random(), turn))
    wake_next()
    turn.wait()


def run_agent(turn: threading.Event) -> None:
    turn.wait()
    try:
        for _ in range(LOAD['reads']):
            program['main']('get', '/token')
    except BaseException as error:
        errors.append(str(error))
    wake_next()


exec(sys.argv[1], program)
random.seed(LOAD['seed'])
for number in range(LOAD['agents']):
    sleepers.append((LOAD['spread'] * number / LOAD['agents'], number, threading.Event()))
    threading.Thread(target=run_agent, args=[sleepers[-1][2]]).start()
with patch.multiple(time, sleep=sleep, monotonic=lambda: now), redirect_stdout(io.StringIO()):
    wake_next()
    ended.wait()
print(json.dumps({'errors': errors, 'seconds': now}))
