"""Reads the endpoints of Services from this server's API."""

from __future__ import annotations

from typing import NamedTuple

from lib import kube, pages


class Endpoint(NamedTuple):
    """`pod` and `node` are empty for an endpoint that is no pod."""

    address: str
    port: int
    pod: str
    node: str


def ready_endpoints(service: kube.Object, port: int) -> list[Endpoint]:
    """Where the Service sends connections to this port, in its first IP family."""
    metadata, spec = service['metadata'], service['spec']
    names = [one.get('name', '') for one in spec.get('ports', []) if one['port'] == port][:1]
    slices = pages.items(
        f'/apis/discovery.k8s.io/v1/namespaces/{metadata["namespace"]}/endpointslices'
        f'?labelSelector=kubernetes.io/service-name%3D{metadata["name"]}',
        8,
    )
    return sorted(
        Endpoint(
            one['addresses'][0],
            target['port'],
            one.get('targetRef', {}).get('name', ''),
            one.get('nodeName', ''),
        )
        for part in slices
        if part['addressType'] == spec.get('ipFamilies', ['IPv4'])[0]
        for target in part.get('ports') or []
        if target.get('name', '') in names
        for one in part.get('endpoints') or []
        if one.get('conditions', {}).get('ready', True)
    )
