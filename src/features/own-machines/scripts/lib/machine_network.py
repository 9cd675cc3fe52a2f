"""The addresses, routes and ports that one of the user's own machines already uses."""

from __future__ import annotations

import errno
import re
import socket
from contextlib import suppress
from ipaddress import IPv4Address, IPv4Interface, IPv4Network
from pathlib import Path
from typing import NamedTuple

from lib import node, vrrp

# A router may have thousands. Those in the cluster's ranges are reported first.
MAX_NETWORKS = 60
CILIUM_DEVICE = re.compile(r'cilium_\w+|lxc_health|lxc[0-9a-f]{12}')
# Cilium replaces their routes (cilium/cilium, pkg/datapath/linux/linux_defaults). It empties IPsec's table 200
# at each start, even without IPsec (issue 38531).
CILIUM_TABLES = ('200', '2004', '2005')
RESOLVER_FILES = ('/etc/resolv.conf', '/run/systemd/resolve/resolv.conf')


class Address(NamedTuple):
    device: str
    interface: IPv4Interface
    is_secondary: bool


class Route(NamedTuple):
    kind: str
    network: IPv4Network
    device: str
    gateway: str
    source: str
    table: str


def ip(*words: str) -> list[str]:
    """One line for each object. Old releases of iproute2 can't print JSON."""
    return node.output_of('ip', '-o', *words).splitlines()


def word_after(key: str, line: str) -> str:
    found = re.search(rf'\s{key} (\S+)', line)
    return found.group(1) if found else ''


def read_addresses() -> list[Address]:
    # `2: eth0    inet 10.0.0.4/24 brd …`
    return [
        Address(line.split()[1], IPv4Interface(word_after('inet', line)), ' secondary ' in line)
        for line in ip('-4', 'address')
    ]


def read_routes() -> list[Route]:
    """Of all tables. Those to the same network are in the order of their metrics."""
    routes = []
    for line in ip('-4', 'route', 'show', 'table', 'all'):
        found = re.match(r'(?:([a-z]+) )?(default|\d[\d./]+)', line)
        if found and found.group(1) not in ('local', 'broadcast', 'multicast'):
            network = IPv4Network(found.group(2).replace('default', '0.0.0.0/0'))
            device, gateway, source, table = (word_after(key, line) for key in ('dev', 'via', 'src', 'table'))
            routes.append(
                Route(found.group(1) or 'unicast', network, device, gateway, source, table or 'main')
            )
    return routes


def has_routes(table: str) -> bool:
    """Asks by number, as a list of all routes shows the owner's name for a table. An unused one is an error."""
    return bool(node.output_of('sh', '-c', f'ip -4 route show table {table} 2>/dev/null'))


def choose_address(addresses: list[Address], routes: list[Route], floating: list[str]) -> str:
    """The address in NETWORK, or else on the interface of the default route. A lasting one is preferred."""
    defaults = [
        route
        for route in routes
        if (route.table, route.kind, route.network.prefixlen) == ('main', 'unicast', 0)
    ]
    if node.setting('NETWORK'):
        candidates = [
            found for found in addresses if found.interface.ip in IPv4Network(node.setting('NETWORK'))
        ]
    elif defaults:
        route = defaults[0]
        candidates = [
            found
            for found in addresses
            if route.device == found.device or route.source == str(found.interface.ip)
        ]
    else:
        candidates = []
    if not candidates:
        return '' if node.setting('NETWORK') else source_address()
    without_carrier = {
        line.split()[1].split('@')[0].rstrip(':') for line in ip('link') if 'LOWER_UP' not in line
    }
    outgoing = source_address()

    def drawbacks(found: Address) -> tuple[bool, ...]:
        address = found.interface.ip
        return (
            str(address) in floating,
            found.device in without_carrier,
            address.is_link_local,
            str(address) != outgoing,
            found.device == 'lo',
            found.interface.network.prefixlen == 32,
            found.is_secondary,
        )

    return str(min(candidates, key=drawbacks).interface.ip)


def source_address() -> str:
    """The address that this machine reaches the internet from. No packet is sent."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe, suppress(OSError):
        probe.connect(('192.0.2.1', 9))
        return str(probe.getsockname()[0])
    return ''


def bridge_with(address: str, addresses: list[Address]) -> str:
    """The name of the interface with that address, if it is a bridge of Linux or Open vSwitch."""
    for device in (found.device for found in addresses if str(found.interface.ip) == address):
        # Each further line of the details begins with a kind, and -o joins the lines with backslashes.
        if re.search(r'\\\s+(bridge|openvswitch)\s', ''.join(ip('-d', 'link', 'show', 'dev', device))):
            return device
    return ''


def read_resolvers() -> set[IPv4Address]:
    resolvers: set[IPv4Address] = set()
    for file in RESOLVER_FILES:
        with suppress(OSError, ValueError):
            text = Path(file).read_text(errors='replace')
            resolvers.update(map(IPv4Address, re.findall(r'^nameserver\s+([\d.]+)\s*$', text, re.MULTILINE)))
    return resolvers


def list_networks(addresses: list[Address], routes: list[Route]) -> list[dict[str, str]]:
    """Every network that the machine knows of, except the loopback's and Cilium's."""
    connected = {(found.interface.network, found.device) for found in addresses}
    networks = [
        *(
            ('interface', found.interface.network, found.device, str(found.interface.ip))
            for found in addresses
        ),
        *(('resolver', IPv4Network(resolver), '', '') for resolver in read_resolvers()),
        *(
            ('route' if route.kind == 'unicast' else 'discard', route.network, route.device, route.gateway)
            for route in routes
            if route.network.prefixlen
            and route.kind != 'throw'
            and (route.network, route.device) not in connected
        ),
    ]
    ranges = [IPv4Network(cidr) for cidr in node.setting('RANGES').split()]
    networks.sort(key=lambda entry: not any(map(entry[1].overlaps, ranges)))
    return [
        {'kind': kind, 'cidr': str(network), 'device': device, 'address': address}
        for kind, network, device, address in networks
        if not network.is_loopback and not CILIUM_DEVICE.fullmatch(device)
    ][:MAX_NETWORKS]


def find_diversion(address: str, routes: list[Route]) -> str:
    """A rule that takes this machine's packets for pods before they reach Cilium's routes in table main."""
    for pods in map(IPv4Network, node.setting('RANGES').split()[:1]):
        for line in ip('-4', 'rule'):
            # `100: from all lookup 7`, or with `not` and a mark, as VPNs write it.
            rule = ' '.join(line.split())
            found = re.match(r'\d+: (?:not from all fwmark \S+|from (\S+)(?: to (\S+))?) lookup (\S+)', rule)
            if not found:
                continue
            source, target = (
                IPv4Network('0.0.0.0/0' if cidr in (None, 'all') else cidr, False)
                for cidr in found.group(1, 2)
            )
            if not address or IPv4Address(address) not in source or not target.overlaps(pods):
                continue
            if found.group(3) == 'main':
                return ''
            kinds = [
                route.kind
                for route in routes
                if route.table == found.group(3) and route.network.overlaps(pods)
            ]
            if kinds and 'throw' not in kinds and 'suppress_' not in rule:
                return rule
    return ''


def is_taken(protocol: str, host: str, port: str) -> bool:
    """Binds the port as its future user will. `::` stands for all addresses of both families."""
    family = socket.AF_INET6 if host == '::' else socket.AF_INET
    try:
        with socket.socket(family, socket.SOCK_STREAM if protocol == 'TCP' else socket.SOCK_DGRAM) as probe:
            # For TCP, this ignores closing connections. For UDP, it would share the port.
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, protocol == 'TCP')
            if host == '::':
                probe.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
            probe.bind((host, int(port)))
            return False
    except OSError as error:
        # The machine may lack IPv6.
        return error.errno == errno.EADDRINUSE or (host == '::' and is_taken(protocol, '0.0.0.0', port))


def find_holder(protocol: str, port: str) -> str:
    """The program that listens on a port, or the tunnel device: the kernel's sockets have no program."""
    listeners = node.output_of('ss', '-lnp', f'--{protocol.lower()}', f'sport = :{port}')
    programs = re.findall(r'users:\(\("([^"]+)"', listeners)
    if programs or protocol == 'TCP':
        return ''.join(programs[:1])
    tunnels = [
        line.split()[1] for line in ip('-d', 'link', 'show', 'up') if word_after('dstport', line) == port
    ]
    return ''.join(f'the interface {name.split("@")[0].rstrip(":")}' for name in tunnels[:1])


def find_taken(ports: str) -> list[dict[str, object]]:
    return [
        {'protocol': protocol, 'port': int(port), 'holder': find_holder(protocol, port)}
        for protocol, host, port in (entry.split('/') for entry in ports.split())
        if is_taken(protocol, host, port)
    ]


def describe(role: str, stage: str) -> dict[str, object]:
    addresses, routes = read_addresses(), read_routes()
    floating = [*vrrp.read_configuration().addresses, node.setting('FLOATING')]
    known = node.setting('KNOWN_ADDRESSES').split()
    kept = [str(found.interface.ip) for found in addresses if str(found.interface.ip) in known]
    networks = list_networks(addresses, routes)
    if stage == 'installed':
        address = kept[0] if kept else choose_address(addresses, routes, floating)
        taken = find_taken(node.setting('NEW_PORTS'))
        return {'isInstalled': True, 'address': address, 'networks': networks, 'taken': taken}
    address = choose_address(addresses, routes, floating)
    return {
        'address': address,
        'networks': networks,
        'bridge': bridge_with(address, addresses),
        'taken': find_taken(node.setting('PORTS')),
        'ciliumDevices': re.findall(r'^\d+: (cilium_\w+)', '\n'.join(ip('link')), re.MULTILINE),
        'ciliumTables': [table for table in CILIUM_TABLES if has_routes(table)],
        'diversion': find_diversion(address, routes),
    }
