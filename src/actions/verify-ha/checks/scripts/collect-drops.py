"""Answers with what watch-drops.py has logged, and ends that watch."""

from __future__ import annotations

import re
import shutil
from contextlib import suppress
from pathlib import Path

from lib import node

DIRECTORY = node.OWN_DATA / (node.setting('NAMESPACE') + '-drops')
# An answer has room for 24,000 characters.
MOST_SOURCES, MOST_TARGETS, MOST_ADDRESSES = 700, 100, 30

logged = []
with suppress(FileNotFoundError):
    logged = [line.split()[1:] for line in (DIRECTORY / 'requests').read_text().splitlines()]
shutil.rmtree(DIRECTORY, ignore_errors=True)
sources: dict[tuple[str, ...], list[str]] = {}
# Cilium's own health checks come from every node, and must not displace the probes of pods.
for source, *target in sorted(logged, key=lambda drop: drop[2] == node.setting('HEALTH_PORT'))[:MOST_SOURCES]:
    sources.setdefault(tuple(target), []).append(source)
drops = [
    {
        'sources': some,
        'address': address,
        'port': int(port),
        'protocol': protocol,
        'isByDenyRule': rule == '1',
    }
    for (address, port, protocol, rule), some in sources.items()
]
own = re.findall(r'([\d.]+)\n(?: +/.*\n)*? +/32 host LOCAL', Path('/proc/net/fib_trie').read_text())
node.answer({'drops': drops[:MOST_TARGETS], 'addresses': sorted(set(own))[:MOST_ADDRESSES], 'end': True})
