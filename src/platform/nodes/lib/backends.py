"""Looks at what serves a webhook or an aggregated API. That may explain a failed request, but proves no failure."""

from __future__ import annotations

import base64
import re
import socket
import ssl
import time
from functools import partial
from typing import NamedTuple
from urllib.parse import urlencode, urlsplit

from lib import kube, pages, probes, services

STARTING_SECONDS = 300
# OpenSSL's X509_V_FLAG_PARTIAL_CHAIN. Go trusts any certificate of a bundle, not only a root.
PARTIAL_CHAIN = 0x80000


class Backend(NamedTuple):
    """path-scripts.ts describes the fields."""

    finding: str = ''
    pods: str = 'other'
    to: str = ''
    address: str = ''
    port: int = 0
    nodes: tuple[str, ...] = ()


def _connect(target: probes.Target, host: str, bundle: str) -> None:
    """Sends no request. Of TLS errors only a bad certificate counts, as the server may require the API server's own."""
    with socket.create_connection(target, probes.SECONDS) as connection:
        if not bundle:
            return
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.verify_flags |= PARTIAL_CHAIN
        context.load_verify_locations(cadata=base64.b64decode(bundle).decode('ascii', 'ignore'))
        try:
            context.wrap_socket(connection, server_hostname=host).close()
        except ssl.SSLError as error:
            if error.reason == 'CERTIFICATE_VERIFY_FAILED':
                raise


def _try_endpoints(endpoints: list[services.Endpoint], host: str, bundle: str) -> Backend:
    for one in endpoints[:10]:
        why = probes.fault_of(partial(_connect, one[:2], host, bundle))
        if why:
            return Backend(why, to=one.node, address=one.address, port=one.port)
    # It is unknown which of several the API server has chosen.
    nodes = tuple(sorted({one.node for one in endpoints})[:10])
    return Backend(to=nodes[0] if len(nodes) == 1 else '', nodes=nodes)


def _without_endpoints(title: str, service: kube.Object, port: int) -> Backend:
    selector = urlencode(
        {'labelSelector': ','.join(map('='.join, service['spec'].get('selector', {}).items()))}
    )
    path = f'/api/v1/namespaces/{service["metadata"]["namespace"]}/pods?{selector}'
    pods = pages.items(path, 8) if service['spec'].get('selector') else []
    if not pods:
        return Backend(f'{title} has no pods', 'none')
    if any(map(kube.is_ready, pods)):
        return Backend(f'{title} has no endpoint for port {port}')
    newest = max(kube.parse_time(pod['metadata']['creationTimestamp']) for pod in pods)
    return Backend(
        f'{title} has no ready pod', 'starting' if time.time() - newest < STARTING_SECONDS else 'unready'
    )


def inspect(config: kube.Object, *, with_certificate: bool) -> Backend:
    """`config` has `service` or `url`, and `caBundle`. OpenSSL rejects some certificates that Go accepts. Raises KubeError."""
    reference, bundle = config.get('service'), config.get('caBundle', '') if with_certificate else ''
    if not reference:
        url = urlsplit(config['url'])
        # The API server may reach a name through a proxy that this script lacks.
        if not url.hostname or not re.fullmatch(r'[\d.]+', url.hostname):
            return Backend()
        return _try_endpoints(
            [services.Endpoint(url.hostname, url.port or 443, '', '')], url.hostname, bundle
        )
    space, name, port = reference['namespace'], reference['name'], reference.get('port', 443)
    title = f'its Service {space}/{name}'
    service = pages.get(f'/api/v1/namespaces/{space}/services/{name}', 8, missing_ok=True)
    if not service:
        return Backend(f'{title} does not exist')
    if service['spec'].get('type') == 'ExternalName':
        return Backend()
    # RKE2's API servers call endpoints, not Services.
    endpoints = services.ready_endpoints(service, port)
    return (
        _try_endpoints(endpoints, f'{name}.{space}.svc', bundle)
        if endpoints
        else _without_endpoints(title, service, port)
    )
