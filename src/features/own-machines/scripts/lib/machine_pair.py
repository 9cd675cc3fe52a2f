"""What a machine of the load balancer has that nginx, keepalived or the floating address may clash with."""

from __future__ import annotations

import re
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from lib import machine_network, node, vrrp

# ARP asks a second time after a second.
ARP_SECONDS = 1.3


def find_hardware_address(address: str) -> str:
    """Who answers for an address in this network; empty if nobody does. ARP works through every firewall."""
    machine_network.ip('neighbor', 'flush', 'to', address)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe, suppress(OSError):
        probe.sendto(b'', (address, 9))
    end = time.monotonic() + ARP_SECONDS
    while True:
        is_last = time.monotonic() > end
        neighbors = ' '.join(machine_network.ip('-4', 'neighbor', 'show', 'to', address))
        if 'lladdr' in neighbors or is_last:
            return machine_network.word_after('lladdr', neighbors)
        time.sleep(0.1)


def describe(role: str, stage: str) -> dict[str, object]:
    floating = node.setting('FLOATING')
    if role != 'balancer' or not floating:
        return {}
    route = ' '.join(machine_network.ip('-4', 'route', 'get', floating))
    is_local = route.startswith('local')
    is_neighbor = route.startswith(floating) and ' via ' not in route
    with ThreadPoolExecutor(1) as pool:
        listening = pool.submit(vrrp.listen)
        holder = find_hardware_address(floating) if is_neighbor else ''
        configured = vrrp.read_configuration()
    heard = listening.result()
    links = ' '.join(machine_network.ip('link'))
    return {
        'pair': {
            'isConnected': is_local or is_neighbor,
            'holder': holder,
            'hardwareAddresses': sorted(set(re.findall(r'link/ether (\S+)', links)))[:200],
            'isRunning': node.output_of('systemctl', 'is-active', 'rke2-action-keepalived') == 'active',
            'isConfiguredByOwner': floating in configured.addresses,
            # The other machine of a running pair announces the floating address.
            'routerIds': sorted(
                {*configured.router_ids, *(key for key in heard if floating not in heard[key])}
            ),
        }
    }
