"""Lets Cilium give Services of type LoadBalancer an address from RANGE. Answers whether this Cilium can."""

from __future__ import annotations

from lib import node, pages, web

NAME = 'rke2-action'


def apply_pool(version: str) -> bool:
    pools = f'/apis/cilium.io/{version}/ciliumloadbalancerippools'
    if not pages.get(pools, missing_ok=True):
        return False
    pool = {
        'apiVersion': f'cilium.io/{version}',
        'kind': 'CiliumLoadBalancerIPPool',
        'metadata': {'name': NAME},
        'spec': {'blocks': [{'cidr': node.setting('RANGE')}], 'allowFirstLastIPs': 'No'},
    }
    response = web.send_api(
        'PATCH', f'{pools}/{NAME}?fieldManager={NAME}&force=true', pool, 'apply-patch+yaml'
    )
    if response.status not in (200, 201):
        node.fail(str(response.error or response.json().get('message')))
    return True


# Cilium has v2 since 1.18.
node.answer({'applied': apply_pool('v2') or apply_pool('v2alpha1')})
