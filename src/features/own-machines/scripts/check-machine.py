"""Describes one of the user's own machines before anything is installed on it. Decides nothing.

  check-machine.py STAGE SSM_URL

STAGE is `new`, `prepared` once node-setup may have written to RKE2's directories, or `installed` once
RKE2 or nginx is ours.
"""

from __future__ import annotations

import email.utils
import os
import re
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lib import machine_network, machine_pair, machine_paths, machine_system, node

STAGE, SSM_URL = sys.argv[1:]
# What both machines of a load balancer must let in.
BALANCER_RULES = ['--query-port=6443/tcp', '--query-port=9345/tcp', '--query-protocol=vrrp']


def memory() -> int:
    with open('/proc/meminfo', encoding='ascii') as lines:
        return next(int(line.split()[1]) * 1024 for line in lines if line.startswith('MemTotal:'))


def ask_firewalld(option: str) -> str:
    """Empty if the answer is no."""
    command = ['firewall-cmd', option]
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, timeout=20)
    return '' if done.returncode else done.stdout.decode().strip()


def is_firewalled(role: str) -> bool:
    """Whether firewalld keeps other machines out, as far as its default zone tells."""
    try:
        if not ask_firewalld('--state') or ask_firewalld('--get-default-zone') == 'trusted':
            return False
        return role != 'balancer' or not all(map(ask_firewalld, BALANCER_RULES))
    except (OSError, subprocess.TimeoutExpired):
        return False


def clock_offset() -> float | None:
    """Seconds that this clock is ahead of AWS; None without an answer. Error responses have a date too."""
    try:
        date = urllib.request.urlopen(SSM_URL, timeout=10).headers.get('date')
    except urllib.error.HTTPError as refusal:
        date = refusal.headers.get('date')
    except OSError:
        return None
    return time.time() - email.utils.parsedate_to_datetime(date).timestamp() if date else None


def describe_node() -> dict[str, object] | None:
    """The node whose data is on this machine, as RKE2's configuration has it."""
    config = Path('/etc/rancher/rke2/config.yaml')
    data = ['server/db/etcd/member', 'agent/serving-kubelet.crt']
    if not config.exists() or not any((node.DATA / path).exists() for path in data):
        return None
    text = config.read_text('utf-8', 'replace')
    values = dict(re.findall(r'^node-(name|ip): *([\w.-]+) *$', text, re.MULTILINE))
    if len(values) < 2:
        return None
    return {
        'name': values['name'],
        'address': values['ip'],
        'hasAddress': bool(node.output_of('ip', '-o', 'address', 'show', 'to', values['ip'])),
        'version': node.output_of('cat', str(node.OWN_DATA / 'installed')),
    }


def describe_system(role: str, stage: str) -> dict[str, object]:
    is_installed = stage == 'installed'
    return {
        'hostname': socket.gethostname().split('.')[0].lower(),
        'arch': os.uname().machine,
        **machine_system.describe(),
        'cores': os.cpu_count(),
        'memory': memory(),
        'clock': clock_offset(),
        'node': describe_node() if is_installed and role != 'balancer' else None,
        'firewalled': is_firewalled(role),
    }


# Each part mostly waits, for AWS, the disk or the network, so they run at the same time.
PARTS = [describe_system, machine_paths.describe, machine_network.describe, machine_pair.describe]

with ThreadPoolExecutor(len(PARTS)) as pool:
    parts = [pool.submit(describe, node.setting('ROLE'), STAGE) for describe in PARTS]
node.answer({name: fact for part in parts for name, fact in part.result().items()})
