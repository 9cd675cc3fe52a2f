"""Prints one line about this machine's login to Tailscale, with - for what is unknown. Changes nothing.

CONDITION IDENTITY ADDRESS NAME TAGGED SERVER HEALTH
"""

from __future__ import annotations

import json
import subprocess
from typing import Any

# The states of tailscale/tailscale, ipn/backend.go, that mean one thing only. InUseOtherUser is for Windows.
CONDITIONS = {
    '': 'silent',
    'NoState': 'loading',
    'Starting': 'connecting',
    'NeedsMachineAuth': 'unapproved',
    'Stopped': 'stopped',
}


def tailscale(*arguments: str) -> dict[str, Any]:
    try:
        done = subprocess.run(
            ['tailscale', *arguments], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, timeout=15
        )
        return dict(json.loads(done.stdout or b'{}') or {})
    except (OSError, ValueError, subprocess.TimeoutExpired):
        return {}


status, prefs = tailscale('status', '--json'), tailscale('debug', 'prefs')
this_node = status.get('Self') or {}
health = ' '.join('; '.join(status.get('Health') or []).split())
address = next((one for one in status.get('TailscaleIPs') or [] if '.' in one), '')
server = (prefs.get('ControlURL') or '').rstrip('/')
# Unlike the address, this is known before the control server has answered.
node_id = (prefs.get('Config') or {}).get('NodeID')


def describe_running() -> str:
    if status.get('TUN') is False:
        return 'userspace'
    if 'this node is locked out' in health:
        return 'unsigned'
    if prefs.get('ShieldsUp'):
        return 'shielded'
    return 'connected' if address else 'no-address'


def describe_condition() -> str:
    """Follows nextStateLocked in ipn/ipnlocal/local.go."""
    state: str = status.get('BackendState') or ''
    if state == 'Running':
        return describe_running()
    has_login = status.get('HaveNodeKey') or node_id
    if has_login and prefs.get('LoggedOut'):
        return 'logging-out'
    if state == 'NeedsLogin':
        return 'expired' if has_login else 'no-login'
    return CONDITIONS.get(state, state)


words = [
    describe_condition(),
    f'{server}#{node_id}' if node_id else address,
    address,
    (this_node.get('DNSName') or '').rstrip('.'),
    'tagged' if this_node.get('Tags') else 'untagged',
    server,
    health[:300],
]
print(*(word or '-' for word in words))
