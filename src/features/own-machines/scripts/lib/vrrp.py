"""The router ids and floating addresses that others use: in keepalived's files, and on the wire."""

from __future__ import annotations

import glob
import os
import re
import select
import socket
import struct
import time
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from lib import node

PROTOCOL = 112
GROUP = '224.0.0.18'
# A master announces itself once a second by default (RFC 5798).
LISTEN_SECONDS = 1.2
DEFAULT_FILES = ('/etc/keepalived/keepalived.conf', '/usr/local/etc/keepalived/keepalived.conf')


class Configuration(NamedTuple):
    router_ids: list[int]
    addresses: list[str]


def find_files() -> set[str]:
    """The default files, as a stopped keepalived may start again, and those of each one that runs."""
    files = set(DEFAULT_FILES)
    for process in glob.glob('/proc/[0-9]*'):
        with suppress(OSError):
            if Path(process, 'comm').read_bytes() != b'keepalived\n':
                continue
            command = Path(process, 'cmdline').read_bytes().decode(errors='replace')
            named = re.search(r'\0(?:-[A-Za-z]*f\0?|--use-file[=\0])([^\0]+)', command)
            file = os.path.join(os.readlink(f'{process}/cwd'), named.group(1) if named else DEFAULT_FILES[0])
            if not file.startswith(f'{node.OWN_DATA}/'):
                # It may run in a container.
                files.add(f'{process}/root{file}')
    return files


def read_with_includes(file: str, seen: set[str]) -> str:
    if os.path.normpath(file) in seen or not os.path.isfile(file):
        return ''
    seen.add(os.path.normpath(file))
    text = ''
    with suppress(OSError):
        text = re.sub(r'[#!].*', '', Path(file).read_bytes().decode(errors='replace'))
    root = ''.join(re.findall(r'^/proc/\d+/root', file))
    for pattern in re.findall(r'^\s*(?:@\S+\s+)?include[a-z]?\s+"?([^\s"]+)', text, re.MULTILINE):
        path = root + pattern if pattern.startswith('/') else os.path.join(os.path.dirname(file), pattern)
        text += ''.join(f'\n{read_with_includes(included, seen)}' for included in sorted(glob.glob(path)))
    return text


def read_configuration() -> Configuration:
    """Of the owner's keepalived (keepalived.conf(5))."""
    text = '\n'.join(read_with_includes(file, set()) for file in find_files())
    definitions = re.findall(r'^\s*(?:@\S+\s+)?\$(\w+)=(.*)', text, re.MULTILINE)

    def find_values(setting: str, value: str) -> set[str]:
        found = ' '.join(re.findall(setting, text))
        # A name may be defined anew for each instance, so all of its values count.
        names = re.findall(r'\$\{?(\w+)', found)
        defined = ' '.join(definition for name, definition in definitions if name in names)
        return set(re.findall(value, f'{found} {defined}'))

    router_ids = find_values(r'\bvirtual_router_id\s+(\S+)', r'\b\d{1,3}\b')
    addresses = find_values(r'\bvirtual_ipaddress\w*\s*\{((?:\$\{\w+\}|[^}])*)', r'\b\d+(?:\.\d+){3}\b')
    return Configuration(sorted(map(int, router_ids)), sorted(addresses))


def listen() -> dict[int, set[str]]:
    """The addresses that masters announce to this machine, by router id. Sends no advertisement."""
    heard: dict[int, set[str]] = {}
    with suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_RAW, PROTOCOL) as listener:
        for index, _ in socket.if_nameindex():
            with suppress(OSError):
                membership = struct.pack('4s4si', socket.inet_aton(GROUP), bytes(4), index)
                listener.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, membership)
        end = time.monotonic() + LISTEN_SECONDS
        while time.monotonic() < end and select.select([listener], [], [], max(0, end - time.monotonic()))[0]:
            packet = listener.recv(2048)
            # After the IP header: version, router id, priority, number of addresses, 4 more bytes, addresses.
            message = packet[(packet[0] & 15) * 4 :]
            if len(message) >= 8 and len(message) >= 8 + 4 * message[3]:
                addresses = struct.unpack_from('4s' * message[3], message, 8)
                heard.setdefault(message[1], set()).update(map(socket.inet_ntoa, addresses))
    return heard
