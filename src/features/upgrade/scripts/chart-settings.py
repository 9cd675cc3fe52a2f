"""Answers with the settings that RKE2 has passed to its charts. Changes nothing."""

from __future__ import annotations

from lib import node, pages

CONTROLLERS = ('ingress-nginx', 'traefik')


def main() -> None:
    """Finds the ingress controller as RKE2 does without a setting (rke2, pkg/bootstrap/bootstrap.go)."""
    charts = pages.items('/apis/helm.cattle.io/v1/namespaces/kube-system/helmcharts')
    values = {chart['metadata']['name']: chart['spec'].get('set') or {} for chart in charts}
    ingress = [
        values[f'rke2-{name}'].get('global.systemDefaultIngressClass', name)
        for name in CONTROLLERS
        if f'rke2-{name}' in values
    ]
    dns = values.get('rke2-coredns', {})
    names = {'cluster-domain': 'global.clusterDomain', 'cluster-dns': 'global.clusterDNS'}
    found = {key: dns[name] for key, name in names.items() if name in dns}
    node.answer({'ingress': ingress[0] if ingress else '', **found})


main()
