"""Starts a process that outlives its script."""

from __future__ import annotations

import os

from lib import node


def fork(keeps_log: bool = False) -> int:
    """Like os.fork(). The child lets go of Run Command, which waits for whoever holds its output, and kills its process group."""
    child = os.fork()
    if not child:
        os.setsid()
        nowhere = os.open(os.devnull, os.O_RDWR)
        for descriptor in (0, node.ANSWER_DESCRIPTOR, *(() if keeps_log else (1, 2))):
            os.dup2(nowhere, descriptor)
        os.close(nowhere)
    return child
