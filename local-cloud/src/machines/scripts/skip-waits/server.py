"""The files and ports of RKE2 on this machine."""

from __future__ import annotations

import socket
import ssl
from contextlib import closing
from functools import cache
from http.client import HTTPConnection, HTTPSConnection
from pathlib import Path

DATA = Path('/var/lib/rancher/rke2')
TLS = DATA / 'server/tls'
MANIFESTS = DATA / 'agent/pod-manifests'

API_PORT = 6443
ETCD_PORT = 2379
ETCD_PEER_PORT = 2380


@cache
def load_identity(authority: str, client: str) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=TLS / authority)
    context.load_cert_chain(TLS / f'{client}.crt', TLS / f'{client}.key')
    return context


def connect(port: int, authority: str, client: str) -> HTTPConnection:
    return HTTPSConnection('127.0.0.1', port, timeout=5, context=load_identity(authority, client))


def is_listening(port: int) -> bool:
    """Asks from an address whose connections are not held."""
    with socket.socket() as probe:
        probe.bind(('127.0.0.2', 0))
        probe.settimeout(1)
        return probe.connect_ex(('127.0.0.1', port)) == 0


def is_api_ready() -> bool:
    if not is_listening(API_PORT):
        return False
    with closing(connect(API_PORT, 'server-ca.crt', 'client-admin')) as api:
        api.request('GET', '/readyz')
        return api.getresponse().status == 200
