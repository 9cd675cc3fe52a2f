"""Resolves names at a chosen server (RFC 1035, 4.1). The C library would read this machine's resolv.conf, not a pod's."""

from __future__ import annotations

import os
import socket
import struct
from collections.abc import Sequence
from pathlib import Path

from lib import probes

A, AAAA = 1, 28
NO_SUCH_NAME = 3
ERRORS = {2: 'SERVFAIL', 5: 'REFUSED'}


class ServerError(OSError):
    """The server has answered that it can't say."""


class NotFoundError(OSError):
    """No search domain has the name."""


def read_setting(file: Path, key: str) -> list[str]:
    """The values of `nameserver` or `search` in a resolv.conf. None if the file can't be read."""
    try:
        lines = [line.split('#')[0].split() for line in file.read_text(errors='replace').splitlines()]
    except OSError:
        return []
    return [value for words in lines if words[:1] == [key] for value in words[1:]]


def _exchange_tcp(server: probes.Target, message: bytes) -> bytes:
    with socket.create_connection(server, probes.SECONDS) as connection, connection.makefile('rb') as stream:
        connection.sendall(len(message).to_bytes(2, 'big') + message)
        return stream.read(int.from_bytes(stream.read(2), 'big'))


def _skip_name(message: bytes, at: int) -> int:
    while 0 < message[at] < 0xC0:
        at += message[at] + 1
    return at + (2 if message[at] else 1)


def _parse(message: bytes, name: str) -> list[str]:
    flags, _, count = struct.unpack_from('!3H', message, 2)
    code = flags & 15
    if code not in (0, NO_SUCH_NAME):
        raise ServerError(f'{ERRORS.get(code, f"error {code}")} for {name}')
    at, addresses = _skip_name(message, 12) + 4, []
    for _ in range(count):
        at = _skip_name(message, at) + 10
        kind, _, _, size = struct.unpack_from('!HHIH', message, at - 10)
        if kind in (A, AAAA):
            family = socket.AF_INET if kind == A else socket.AF_INET6
            addresses.append(socket.inet_ntop(family, message[at : at + size]))
        at += size
    return addresses


def query(server: probes.Target, name: str, protocol: str = 'UDP', kind: int = A) -> list[str]:
    """The addresses of a full name; none if it does not exist. Raises OSError."""
    labels = b''.join(bytes([len(label)]) + label for label in name.encode().split(b'.') if label)
    message = os.urandom(2) + struct.pack('!5H', 0x100, 1, 0, 0, 0) + labels + struct.pack('!BHH', 0, kind, 1)
    try:
        return _parse((probes.exchange if protocol == 'UDP' else _exchange_tcp)(server, message), name)
    except (IndexError, struct.error) as error:
        raise OSError('the answer is not DNS') from error


def expect(server: probes.Target, name: str, address: str, search: Sequence[str], protocol: str) -> None:
    """Looks a short name up in each search domain. Raises OSError unless it has this address."""
    fault = f'{name} was not found in {" or ".join(search[1:2] or search) or "any search domain"}'
    for domain in search:
        try:
            found = query(server, f'{name}.{domain}', protocol, AAAA if ':' in address else A)
        except ServerError as error:
            fault = str(error) if domain in search[:2] else fault
            continue
        if address in found:
            return
        if found:
            raise OSError(f'{name} resolves to {found[0]} instead of {address}')
    raise NotFoundError(fault)
