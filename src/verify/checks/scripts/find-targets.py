"""Reads where pods find the API and DNS, and which of the user's network policies may apply to test pods. Runs on a server."""

from __future__ import annotations

import re

from lib import kube, node, pages, services

SYSTEM = 'namespaces/kube-system'
MOST_ENDPOINTS = 100
MOST_POLICIES = 30
CLUSTER_WIDE = {
    'CiliumClusterwideNetworkPolicy': 'cilium.io/v2/ciliumclusterwidenetworkpolicies',
    'AdminNetworkPolicy': 'policy.networking.k8s.io/v1alpha1/adminnetworkpolicies',
    'GlobalNetworkPolicy': 'crd.projectcalico.org/v1/globalnetworkpolicies',
}
NAMESPACED = {
    'CiliumNetworkPolicy': 'cilium.io/v2/namespaces/{}/ciliumnetworkpolicies',
    'NetworkPolicy': 'networking.k8s.io/v1/namespaces/{}/networkpolicies',
}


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


def describe_policy(kind: str, policy: kube.Object) -> kube.Object:
    metadata, rules = policy['metadata'], [policy.get('spec', {}), *policy.get('specs', [])]
    allowed = [one for rule in rules for side in ('ingress', 'egress') for one in rule.get(side) or []]
    return {
        'name': f'{kind} ' + '/'.join(filter(None, [metadata.get('namespace'), metadata['name']])),
        # An empty rule allows nothing in Cilium's kinds, and everything in a NetworkPolicy.
        'allows': any(allowed) if kind.startswith('Cilium') else bool(allowed),
        'denies': any(rule.get('ingressDeny') or rule.get('egressDeny') for rule in rules)
        or any(one.get('action') == 'Deny' for one in allowed),
        'isForSystem': metadata.get('namespace') == 'kube-system',
    }


def find_policies() -> list[kube.Object]:
    """A controller may have put some into our namespace."""
    spaces = node.setting('NAMESPACE'), 'kube-system'
    paths = [
        *CLUSTER_WIDE.items(),
        *((kind, path.format(one)) for one in spaces for kind, path in NAMESPACED.items()),
    ]
    found = [
        describe_policy(kind, policy)
        for kind, path in paths
        for policy in pages.items(f'/apis/{path}', 8, missing_ok=True)
        if policy['metadata'].get('labels', {}).get('app.kubernetes.io/managed-by') != 'rke2-action'
    ]
    return sorted(found, key=lambda policy: not policy['denies'])[:MOST_POLICIES]


config = pages.get(f'/api/v1/{SYSTEM}/configmaps/cilium-config', 8, missing_ok=True).get('data') or {}
node.answer(
    {
        'api': describe_service(
            pages.get('/api/v1/namespaces/default/services/kubernetes', 8, missing_ok=True), 443
        ),
        'dns': describe_service(find_dns(), 53),
        'hasDnsCache': has_dns_cache(),
        'nodePortAddresses': config.get('nodeport-addresses', ''),
        'policies': find_policies(),
        'end': True,
    }
)
