"""Waits on a node, which costs the caller no requests."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress
from typing import TypeVar

from lib import kube, node

State = TypeVar('State')


def poll(probe: Callable[[], State], is_done: Callable[[State], object], pause: float) -> State:
    """The first state that is done, or the last one after the WITHIN seconds of the settings."""
    deadline = time.monotonic() + int(node.setting('WITHIN'))
    while True:
        state = probe()
        if is_done(state) or time.monotonic() >= deadline:
            return state
        time.sleep(pause)


def answer_missing(
    find_missing: Callable[[], list[str]],
    looks: int = 1,
    find_failures: Callable[[], dict[str, list[kube.Object]]] = dict,
) -> None:
    """Answers with what is still missing after the WITHIN seconds of the settings.

    The answer is empty as soon as nothing was missing in this many looks in a row, a second apart.
    Otherwise it also has the first two of each kind in `find_failures`, if there are any.
    """
    deadline = time.monotonic() + int(node.setting('WITHIN'))
    calm = 0
    while True:
        try:
            missing = find_missing()
        except kube.KubeError as error:
            missing = [f'the API does not answer: {error}']
        calm = 0 if missing else calm + 1
        if calm == looks or (missing and time.monotonic() >= deadline):
            answer: kube.Object = {'missing': ', '.join(missing[:3])[:1200]}
            with suppress(kube.KubeError):
                failures = find_failures() if missing else {}
                answer.update({kind: found[:2] for kind, found in failures.items() if found})
            node.answer(answer)
            return
        time.sleep(1)
