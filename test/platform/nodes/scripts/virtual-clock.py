"""Gives the program a module `time` whose monotonic clock advances only in `sleep`, which returns at once."""

# It waits for real processes, so it must have imported the real module.
import subprocess  # noqa: F401
import sys
import time
import types

slept = 0.0


def sleep(seconds):
    global slept
    slept += seconds


sys.modules['time'] = types.ModuleType('time')
vars(sys.modules['time']).update(vars(time), sleep=sleep, monotonic=lambda: slept)
