"""Reads where pods find the API and DNS, and which of the user's network policies may apply to test pods. Runs on a server."""

from __future__ import annotations

import re

from lib import kube, node, pages, policies, services

SYSTEM = 'namespaces/kube-system'
MOST_ENDPOINTS = 100


def describe_service(service: kube.Object, port: int) -> kube.Object:
    endpoints = services.ready_endpoints(service, port) if service else []
    return {
        'address': service.get('spec', {}).get('clusterIP', ''),
        'endpoints': [one._asdict() for one in endpoints[:MOST_ENDPOINTS]],
    }


def find_dns() -> kube.Object:
    """The Service of RKE2's chart, or one with the usual label."""
    labelled = f'/api/v1/{SYSTEM}/services?labelSelector=k8s-app%3Dkube-dns'
    return pages.get(f'/api/v1/{SYSTEM}/services/rke2-coredns-rke2-coredns', 8, missing_ok=True) or next(
        (
            one
            for one in pages.items(labelled, 8)
            if any(port['port'] == 53 for port in one['spec'].get('ports', []))
        ),
        {},
    )


def has_dns_cache() -> bool:
    """Charts name it node-local-dns, nodelocaldns or dns-cache, often after a prefix."""
    names = [one['metadata']['name'] for one in pages.items('/apis/apps/v1/daemonsets', 8)]
    return any(re.search('local-?dns|dns-?cache|dnsmasq', name) for name in names)


config = pages.get(f'/api/v1/{SYSTEM}/configmaps/cilium-config', 8, missing_ok=True).get('data') or {}
node.answer(
    {
        'api': describe_service(
            pages.get('/api/v1/namespaces/default/services/kubernetes', 8, missing_ok=True), 443
        ),
        'dns': describe_service(find_dns(), 53),
        'hasDnsCache': has_dns_cache(),
        'nodePortAddresses': config.get('nodeport-addresses', ''),
        # A controller may have put some into our namespace.
        'policies': policies.find(node.setting('NAMESPACE'), 'kube-system'),
        'end': True,
    }
)
