"""Finds out whether this server's scheduler and controller managers could take over."""

from __future__ import annotations

import os
import re
import ssl
from contextlib import closing, suppress
from http.client import HTTPSConnection
from pathlib import Path
from typing import NamedTuple

from lib import probes

# Their leases and default ports, by the first 15 characters of the program's name, which the kernel keeps.
PROGRAMS = {
    'kube-scheduler': ('kube-scheduler', '10259'),
    'kube-controller': ('kube-controller-manager', '10257'),
    'cloud-controlle': ('rke2-cloud-controller-manager', '10258'),
}
LEASES = '/apis/coordination.k8s.io/v1/namespaces/{}/leases/{}'
SECONDS = 4


class Managers(NamedTuple):
    """By the default name of each one's lease: why it could not take over, and the lease that it uses. Either may be empty."""

    faults: dict[str, str]
    elections: dict[str, str]


def _status(host: str, path: str, context: ssl.SSLContext) -> int:
    with closing(HTTPSConnection(host, timeout=SECONDS, context=context)) as connection:
        connection.request('GET', path)
        return connection.getresponse().status


def _ask_health(address: str, port: str) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # Its certificate may be self-signed, and nothing secret is sent.
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    host = f'[{address}]' if ':' in address else address
    if port != '0' and _status(f'{host}:{port}', '/healthz', context) >= 500:
        raise OSError('/healthz fails')


def _read_lease(root: Path, kubeconfig: str, lease: str) -> None:
    """With the program's own credentials, if its kubeconfig names their files as RKE2's does."""
    found = dict(re.findall(r'([\w-]+): +(\S+)', Path(f'{root}{kubeconfig}').read_text()))
    files = [found.get(key, '') for key in ('certificate-authority', 'client-certificate', 'client-key')]
    if not all(file.startswith('/') for file in files):
        return
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(f'{root}{files[0]}')
    context.load_cert_chain(f'{root}{files[1]}', f'{root}{files[2]}')
    status = _status(
        found.get('server', '').split('//')[-1].rstrip('/'), LEASES.format(*lease.split('/')), context
    )
    if status in (401, 403):
        raise OSError(f'status {status}')


def _find_lease(root: Path, flags: dict[str, str], default: str) -> str:
    """NAMESPACE/NAME; empty without leader election. The scheduler's flags win over its file."""
    text = Path(f'{root}{flags["config"]}').read_text() if 'config' in flags else ''
    config = dict(re.findall(r'(leaderElect|resourceName|resourceNamespace)"?: *["\']?([\w.-]+)', text))
    if str(flags.get('leader-elect', config.get('leaderElect'))).lower() in ('false', 'f', '0'):
        return ''
    space = flags.get('leader-elect-resource-namespace', config.get('resourceNamespace', 'kube-system'))
    return f'{space}/{flags.get("leader-elect-resource-name", config.get("resourceName", default))}'


def _fault(process: Path, flags: dict[str, str], lease: str, port: str) -> str:
    address = flags.get('bind-address', '127.0.0.1')
    why = probes.fault_of(lambda: _ask_health(address, flags.get('secure-port', port)), once=True)
    if why:
        return f'is not healthy ({why[:60]})'
    why = lease and probes.fault_of(
        lambda: _read_lease(process / 'root', flags['kubeconfig'], lease), once=True
    )
    return why and f'cannot read its lease ({why[:60]})'


def find() -> Managers:
    """Those that run here."""
    found = Managers({}, {})
    for process in (Path('/proc', name) for name in os.listdir('/proc') if name.isdigit()):
        with suppress(OSError, ValueError):
            known = PROGRAMS.get((process / 'comm').read_text().strip())
            # A control plane that runs as a workload has a network of its own.
            if not known or not (process / 'ns/net').samefile('/proc/self/ns/net'):
                continue
            flags = dict(re.findall(r'\0--([\w-]+)=([^\0]*)', (process / 'cmdline').read_text()))
            if 'kubeconfig' in flags:
                name, port = known
                lease = found.elections[name] = _find_lease(process / 'root', flags, name)
                found.faults[name] = _fault(process, flags, lease, port)
    return found
