"""Holds a chart of RKE2 back until the chart NAME-crd has installed its CRDs.

RKE2 starts both at once. The chart then fails, and the kubelet doubles the pause before each new attempt.
"""

from __future__ import annotations

from lib import node, pages, web

PATH = '/apis/helm.cattle.io/v1/namespaces/kube-system/helmcharts'
# A HelmChart with this annotation gets no Job (k3s-io/helm-controller, shouldManage).
UNMANAGED = 'helmcharts.helm.cattle.io/unmanaged'
HOLDER = 'rke2-action'


def has_crd_chart(name: str) -> bool:
    """Looks into the release, because since v1.36 RKE2 writes its manifests only once the API lists HelmCharts (pkg/bootstrap/bootstrap.go)."""
    # `bin` is a link into the release.
    is_bundled = (node.DATA / f'bin/../charts/{name}-crd.yaml').exists()
    return is_bundled and not (node.DATA / f'server/manifests/{name}-crd.yaml.skip').exists()


def release(name: str) -> bool:
    """Ends our hold, but no user's. Returns whether the chart has its Job, or is not about to get one. Raises KubeError."""
    chart = pages.get(f'{PATH}/{name}', 10, missing_ok=True)
    if not chart:
        return True
    holder = chart['metadata'].get('annotations', {}).get(UNMANAGED)
    if holder == HOLDER:
        patch = {'metadata': {'annotations': {UNMANAGED: None}}}
        web.send_api('PATCH', f'{PATH}/{name}', patch, 'merge-patch+json')
        return False
    return holder is not None or 'chartContent' not in chart['spec'] or 'jobName' in chart.get('status', {})
