"""Watches for some seconds which probes a network policy drops on this node. Unlike Hubble, Cilium's monitor is always on."""

from __future__ import annotations

import re
import subprocess

from lib import netns, node

# As Cilium's pkg/monitor/datapath_drop.go prints a drop.
DROP = re.compile(
    r'drop \(Policy denied( by denylist)?\).*: \[?(\S+?)\]?:(\d+) -> \[?(\S+?)\]?:(\d+) (tcp|udp)'
)
MOST_DROPS = 200

running = ['--label', 'io.kubernetes.container.name=cilium-agent', '--state', 'Running', '--quiet']
agents = subprocess.check_output(['crictl', 'ps', *running], encoding='utf-8', timeout=15).split()
monitor = ['timeout', node.setting('WITHIN'), 'cilium-dbg', 'monitor', '--type', 'drop']
ports, resolvers = node.setting('PORTS').split(), node.setting('RESOLVERS').split()
drops = set()
with subprocess.Popen(['crictl', 'exec', *agents[:1], *monitor], stdout=subprocess.PIPE) as process:
    for line in process.stdout or []:
        for rule, source, source_port, address, port, protocol in DROP.findall(line.decode(errors='replace')):
            is_forwarded = source in resolvers and port == '53'
            if is_forwarded or port in ports or int(source_port) >= netns.OWN_PORTS[0]:
                drops.add((address, int(port), protocol.upper(), bool(rule), is_forwarded))
keys = 'address', 'port', 'protocol', 'isByDenyRule', 'isForwarded'
node.answer({'drops': [dict(zip(keys, drop)) for drop in sorted(drops)[:MOST_DROPS]], 'end': True})
