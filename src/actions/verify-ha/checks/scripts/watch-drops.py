"""Leaves a process that logs which probes a network policy drops on this node. Unlike Hubble, Cilium's monitor is always on."""

from __future__ import annotations

import os
import re
import select
import shutil
import subprocess
import threading
import time
from collections.abc import Iterable

from lib import background, netns, node

# As Cilium's pkg/monitor/datapath_drop.go prints a drop.
DROP = re.compile(
    r'drop \(Policy denied( by denylist)?\).*: \[?(\S+?)\]?:(\d+) -> \[?(\S+?)\]?:(\d+) (tcp|udp)'
)
NAME = node.setting('NAMESPACE') + '-drops'
DIRECTORY = node.OWN_DATA / NAME
WITHIN = int(node.setting('WITHIN'))
# A process in a container outlives crictl, so this one ends with its input.
MONITOR = f'timeout {WITHIN} cilium-dbg monitor --type drop 2>&1 & read -r _; kill $!'


def note_drops(lines: Iterable[bytes], log: background.Log, listening: int) -> None:
    """Closes the descriptor `listening` once the monitor has connected."""
    ports, resolvers = node.setting('PORTS').split(), node.setting('RESOLVERS').split()
    seen = set()
    with os.fdopen(listening, 'w') as signal:
        for line in lines:
            if b'Press Ctrl-C' in line:
                signal.close()
            for rule, source, source_port, address, port, protocol in DROP.findall(
                line.decode(errors='replace')
            ):
                is_ours = port in ports or int(source_port) >= netns.OWN_PORTS[0]
                drop = source, address, port, protocol.upper(), int(bool(rule))
                if (is_ours or (source in resolvers and port == '53')) and drop not in seen:
                    seen.add(drop)
                    log.note(*drop)


def watch(agent: str, listening: int) -> None:
    log = background.Log(NAME)
    background.detach(log)
    command = ['crictl', 'exec', '-i', agent, 'sh', '-c', MONITOR]
    process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    threading.Thread(target=note_drops, args=[process.stdout, log, listening], daemon=True).start()
    log.wait_until_over()
    if (DIRECTORY / 'pid').read_text() == str(os.getpid()):
        shutil.rmtree(DIRECTORY)


def main() -> None:
    running = ['--label', 'io.kubernetes.container.name=cilium-agent', '--state', 'Running', '--quiet']
    agents = subprocess.check_output(['crictl', 'ps', *running], encoding='utf-8', timeout=15).split()
    shutil.rmtree(DIRECTORY, ignore_errors=True)
    DIRECTORY.mkdir()
    (DIRECTORY / 'until').write_text(str(time.time() + WITHIN))
    waiting, listening = os.pipe()
    if agents and not os.fork():
        try:
            watch(agents[0], listening)
        finally:
            os._exit(0)
    os.close(listening)
    select.select([waiting], [], [], 15)
    node.answer({'end': True})


main()
