"""Deletes the namespace of the test pods, also after the run was killed."""

from __future__ import annotations

import os
import shutil
import time

from lib import background, node, web

ALL = '/api/v1/namespaces'
RETRY_SECONDS = 10


def delete(name: str) -> bool:
    """Returns whether the namespace is gone or going."""
    # Kubernetes empties a namespace only after 5 s, when the user's next step would see the pods.
    web.send_api('DELETE', f'{ALL}/{name}/services/test', {})
    web.send_api('DELETE', f'{ALL}/{name}/pods', {'gracePeriodSeconds': 0})
    is_deleted = web.send_api('DELETE', f'{ALL}/{name}', {}).status in (200, 202, 404, 409)
    if is_deleted:
        shutil.rmtree(node.OWN_DATA / name, ignore_errors=True)
    return is_deleted


def delete_later(name: str, seconds: int) -> None:
    """Leaves a process that deletes it. Another call moves the time. Call this before any thread or request."""
    directory = node.OWN_DATA / name
    directory.mkdir(exist_ok=True)
    (directory / 'until').write_text(str(time.time() + seconds))
    if (directory / 'pid').exists() or os.fork():
        return
    try:
        log = background.Log(name)
        background.detach(log)
        log.wait_until_over()
        for _ in range(3600 // RETRY_SECONDS):
            if not directory.exists() or delete(name):
                break
            time.sleep(RETRY_SECONDS)
    finally:
        os._exit(0)
