"""Finds those of PORTS that are the NodePort of a Service with a ready pod. Runs on a server."""

from __future__ import annotations

from lib import node, pages, services

PORTS = [int(port) for port in node.setting('PORTS').split()]

served = [
    {'port': one['nodePort'], 'service': '{namespace}/{name}'.format(**service['metadata'])}
    for service in pages.each('/api/v1/services', 8)
    for one in service['spec'].get('ports', [])
    if one.get('nodePort') in PORTS and one.get('protocol', 'TCP') == 'TCP'
    if services.ready_endpoints(service, one['port'])
]
node.answer({'served': served, 'end': True})
