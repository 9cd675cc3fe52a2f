"""Requests the API and etcd of this server twice a second in the background, for KEEP seconds unless request-keep.sh extends that.

Fails if one of them does not answer at the start. An earlier watch ends, as its log is deleted.
"""

from __future__ import annotations

import base64
import shutil
import time
from collections.abc import Callable
from functools import partial

from lib import api, background, etcd, node

PERIOD_SECONDS = 0.5
# An API server without etcd accepts a request, and keeps it open for a minute.
TIMEOUT_SECONDS = 3
FIRST_ATTEMPTS = 3


def etcd_answers() -> bool:
    """A read of etcd is linearizable by default, so a member without a quorum does not answer it."""
    started = time.monotonic()
    try:
        etcd.call('kv/range', {'key': base64.b64encode(b'health').decode()}, seconds=TIMEOUT_SECONDS)
    except (OSError, ValueError):
        return False
    return time.monotonic() - started < TIMEOUT_SECONDS


def measure(log: background.Log, kind: str, answers: Callable[[], object]) -> None:
    started = time.monotonic()
    log.note_request(kind, bool(answers()), started)


def main() -> None:
    # Without a resourceVersion, the API server reads a single object from etcd, not from its cache.
    api_answers = partial(
        api.request,
        api.admin_identity(),
        api.Route('127.0.0.1', TIMEOUT_SECONDS),
        'GET',
        '/api/v1/namespaces/kube-system',
    )
    requests: dict[str, Callable[[], object]] = {'etcd': etcd_answers, 'api': api_answers}
    for kind, answers in requests.items():
        if not any(answers() for _ in range(FIRST_ATTEMPTS)):
            node.fail(f'its {"API" if kind == "api" else kind} does not answer')
    directory = node.OWN_DATA / 'watch'
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir()
    (directory / 'until').write_text(str(time.time() + int(node.setting('KEEP'))))
    log = background.Log(directory.name)
    # The log is not empty, however soon it is read.
    for kind, answers in requests.items():
        measure(log, kind, answers)
    node.answer({'end': True})
    background.detach(log)
    for kind, answers in requests.items():
        background.at_rate(PERIOD_SECONDS, partial(measure, log, kind, answers))
    log.wait_until_over()


main()
