"""Asks this node's Cilium agent whether its datapath works and new pods get it, for at most WITHIN seconds, and which settings it runs.

Its pod is ready without a datapath (cilium, pkg/datapath/orchestrator). A datapath that works has its tunnel up, and has built the endpoint
that each node has for itself.
"""

from __future__ import annotations

import json
import re
import socket
from contextlib import suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path

from lib import cilium, node, wait

SETTINGS = 'tmp/cilium/config-map'
FAILS = re.compile(r'msg="(Failed to initialize datapath|[^"]*egeneration[^"]*)[^"]*".* error="(.*?)(?<!\\)"')
TUNNEL = re.compile(r'^\d+: ([^:@]+)\S* <(\S*)>.* dstport (\d+)', re.M)


def list_tunnels() -> list[tuple[str, bool, int]]:
    """The name of each VXLAN or Geneve device, whether it is up, and its UDP port."""
    found = TUNNEL.findall(node.output_of('ip', '-d', '-o', 'link'))
    return [(name, 'UP' in flags.split(','), int(port)) for name, flags, port in found]


def find_root() -> Path | None:
    """The files of the agent's container."""
    roots = (Path(f'/proc/{pid}/root') for pid in node.output_of('pgrep', '-x', 'cilium-agent').split())
    with suppress(OSError):
        return next((root for root in roots if (root / SETTINGS / 'config-sources').exists()), None)
    return None


def read_state(root: Path) -> str:
    # From outside of the container, its link /var/run would lead to the node's own /run.
    folder = 'run' if (root / 'var/run').is_symlink() else 'var/run'
    connection = HTTPConnection('localhost')
    with socket.socket(socket.AF_UNIX) as connection.sock:
        connection.sock.settimeout(5)
        connection.sock.connect(str(root / folder / 'cilium/cilium.sock'))
        connection.request('GET', '/v1/endpoint', '["reserved:host"]', {'Content-Type': 'application/json'})
        response = connection.getresponse()
        return str(json.loads(response.read())[0]['status']['state']) if response.status == 200 else 'missing'


def find_directories(key: str, default: str) -> list[Path]:
    """From containerd's configuration, which has them only if they are not the usual ones."""
    with suppress(OSError):
        config = (node.DATA / 'agent/etc/containerd/config.toml').read_text()
        for value in re.findall(rf'^\s*{key} *=(.*)', config, re.M):
            return [Path(path) for path in re.findall(r"""["'](/[^"']*)""", value)] or [Path(default)]
    return [Path(default)]


def find_cni_fault() -> dict[str, str]:
    """Empty if new pods get their network from Cilium. containerd uses only the first file by name (containerd/go-cni, loadFromConfDir)."""
    directory = find_directories('conf_dir', '/etc/cni/net.d')[0]
    files = sorted(one for one in directory.glob('*') if one.suffix in ('.conf', '.conflist', '.json'))
    if not files:
        return {'kind': 'no-config', 'file': str(directory), 'plugin': ''}
    file = str(files[0])[:200]
    try:
        config = json.loads(files[0].read_bytes())
        plugins = [str(one['type'])[:60] for one in config.get('plugins') or [config]]
    except (OSError, ValueError, LookupError, TypeError, AttributeError):
        return {'kind': 'invalid', 'file': file, 'plugin': ''}
    # Multus calls Cilium's plugin in turn.
    if not any(name.startswith(('cilium', 'multus')) for name in plugins):
        return {'kind': 'foreign', 'file': file, 'plugin': plugins[0]}
    programs = find_directories('bin_dirs?', '/opt/cni/bin')
    absent = [name for name in plugins if not any((path / name).exists() for path in programs)]
    return {'kind': 'no-program', 'file': file, 'plugin': absent[0]} if absent else {}


def probe() -> str:
    """The state of the node's endpoint; empty if no agent of Cilium has ever run here as its chart starts it."""
    root = find_root()
    if not root:
        return 'without an agent' if Path('/run/cilium/state').is_dir() else ''
    if any(name.startswith('cilium_') and not is_up for name, is_up, _ in list_tunnels()):
        return 'without its tunnel'
    with suppress(OSError, HTTPException, LookupError, TypeError, ValueError):
        return read_state(root)
    return 'not reported by the agent'


def read_digest() -> str:
    """Empty if the node has settings of its own, such as a CiliumNodeConfig."""
    root = find_root()
    if not root:
        return ''
    with suppress(OSError, ValueError):
        settings = {file.name: file.read_bytes().decode() for file in (root / SETTINGS).glob('[!.]*')}
        has_own = 'node' in settings['config-sources'] or settings['config-sources'].count('config-map') > 1
        return '' if has_own else cilium.digest_of(settings)
    return ''


def read_error() -> str:
    """From the log of the container that runs now. If the datapath has failed, all endpoints fail after it, and fill the log."""
    with suppress(OSError, ValueError):
        logs = Path('/var/log/pods').glob('kube-system_cilium-*/cilium-agent/*.log')
        with open(max(logs, key=lambda log: log.stat().st_mtime), encoding='utf-8', errors='replace') as log:
            last = {'datapath' in found[1]: found for found in map(FAILS.search, log) if found}
        found = last.get(True) or last.get(False)
        return f'{found[1]}: {found[2][-300:]}'.replace('\\"', '"') if found else ''
    return ''


def list_foreign() -> list[dict[str, object]]:
    """Only one device that is up can have a UDP port."""
    tunnels = [one for one in list_tunnels() if one[1] and not one[0].startswith('cilium_')]
    return [{'device': name, 'port': port} for name, _, port in tunnels[:5]]


def probe_both() -> tuple[str, dict[str, str]]:
    endpoint = probe()
    return endpoint, find_cni_fault() if endpoint == 'ready' else {}


state, cni = wait.poll(probe_both, lambda found: found[0] in ('ready', '') and not found[1], 1)
evidence: dict[str, object] = {'cni': cni} if cni else {}
if state not in ('ready', ''):
    evidence = {'error': read_error(), 'tunnels': list_foreign()}
node.answer({'endpoint': state[:40], 'digest': read_digest(), **evidence})
