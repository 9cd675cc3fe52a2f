"""Works inside the network of a test pod on this machine. The pods only sleep, so that no image has to be pulled."""

from __future__ import annotations

import ctypes
import os
import socket
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple, Optional

CLONE_NEWNET = 0x40000000
# Above the kernel's usual ephemeral ports, so that Cilium's drops show which packets were ours.
OWN_PORTS = (61100, 65000)

_libc = ctypes.CDLL(None, use_errno=True)

Files = Optional[Path]


class Pod(NamedTuple):
    """`root` has its container's files. It is None if no container runs, as on the simulated RKE2."""

    address: str
    network: Path
    root: Files


def _join(descriptor: int) -> None:
    if _libc.setns(descriptor, CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), 'setns')


@contextmanager
def inside(network: Path) -> Iterator[None]:
    """Moves the current thread into a network namespace, and back. Raises OSError."""
    with open('/proc/thread-self/ns/net') as own, open(network) as other:
        _join(other.fileno())
        try:
            yield
        finally:
            _join(own.fileno())


def family_of(address: str) -> socket.AddressFamily:
    return socket.AF_INET6 if ':' in address else socket.AF_INET


@contextmanager
def route_to(address: str) -> Iterator[socket.socket]:
    """A socket that has chosen its route and source, and sends nothing. Raises OSError without a route."""
    with socket.socket(family_of(address), socket.SOCK_DGRAM) as probe:
        probe.connect((address, 9))
        yield probe


def _containers(namespace: str) -> Iterator[Path]:
    """test-pod-manifests.ts sets this variable."""
    mark = f'RKE2_ACTION_TEST={namespace}'.encode()
    for process in (Path('/proc', name) for name in os.listdir('/proc') if name.isdigit()):
        with suppress(OSError):
            is_pause = (process / 'comm').read_bytes() == b'pause\n'
            if is_pause and mark in (process / 'environ').read_bytes().split(b'\0'):
                yield process


def find_pod(namespace: str, addresses: Sequence[str]) -> Pod:
    """The pod on this machine that has one of these addresses. Ends the program if there is none."""
    places: list[tuple[Path, Files]] = [(one / 'ns/net', one / 'root') for one in _containers(namespace)]
    for network, root in places or [(one, None) for one in Path('/run/netns').glob('*')]:
        with suppress(OSError), inside(network), route_to(addresses[0]) as route:
            if route.getsockname()[0] in addresses:
                return Pod(route.getsockname()[0], network, root)
    raise SystemExit('the test pod has no route to the pod network' if places else 'the test pod is not here')


def listen(address: str, port: int) -> socket.socket:
    """A TCP listener in the current network. Raises OSError."""
    listener = socket.socket(family_of(address))
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.bind((address, port))
    listener.listen(1024)
    return listener
