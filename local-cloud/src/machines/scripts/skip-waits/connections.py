"""Keeps connections to a port waiting until its program listens."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from waiting import LONGEST_SECONDS

LINEAR_TIMEOUTS = Path('/proc/sys/net/ipv4/tcp_syn_linear_timeouts')
TABLE = 'ip rke2-start'


def nft(rules: str) -> None:
    subprocess.run(['nft', '-f', '-'], input=rules, text=True, check=False, timeout=10)


@contextmanager
def holding_connections(ports: list[int]) -> Iterator[None]:
    """Drops this machine's own attempts to connect, which the kernel repeats every second. Before Linux 6.5 it would back off."""
    if not ports or not LINEAR_TIMEOUTS.exists():
        yield
        return
    former = LINEAR_TIMEOUTS.read_text()
    try:
        LINEAR_TIMEOUTS.write_text('60')
        nft(f"""table {TABLE} {{
          set held {{ type inet_service; timeout {LONGEST_SECONDS}s; elements = {{ {', '.join(map(str, ports))} }}; }}
          chain output {{
            type filter hook output priority raw
            ip saddr 127.0.0.1 ip daddr 127.0.0.1 tcp dport @held tcp flags == syn drop
          }}
        }}""")
        yield
    finally:
        nft(f'delete table {TABLE}')
        LINEAR_TIMEOUTS.write_text(former)


def release(port: int) -> None:
    nft(f'delete element {TABLE} held {{ {port} }}')
