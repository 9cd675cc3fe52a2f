"""Gives RKE2's charts in a new cluster the values in CHART_VALUES, a JSON object by the charts' names.

A HelmChartConfig would take the only name that the user's own can have. So this creates each HelmChart with nothing but values, in the seconds
between its CRD and RKE2's manifests. RKE2 ignores it until it adds the chart (k3s-io/helm-controller, shouldManage), and keeps the values
(rancher/wrangler, pkg/apply). A HelmChart that exists is left alone: a change would replace its job half-way, which can hang.
"""

from __future__ import annotations

import json
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lib import node, web

CHARTS = '/apis/helm.cattle.io/v1/namespaces/kube-system/helmcharts'
START_SECONDS = 900


def create_chart(name: str, values: object) -> bool:
    """Whether the HelmChart exists now."""
    chart = {
        'apiVersion': 'helm.cattle.io/v1',
        'kind': 'HelmChart',
        'metadata': {'name': name},
        'spec': {'valuesContent': json.dumps(values)},
    }
    return web.send_api('POST', CHARTS, chart).status in (201, 409)


deadline = time.monotonic() + START_SECONDS
left = json.loads(node.setting('CHART_VALUES'))
# RKE2 may be uninstalled meanwhile.
while left and time.monotonic() < deadline and Path(node.setting('CONFIG_FILE')).exists():
    if web.fetch_api(f'{CHARTS}?limit=1', 5).status == 200:
        # The API server delays each request for a new CRD by 2 s (k8s.io/apiextensions-apiserver, customresource_handler.go).
        with ThreadPoolExecutor(len(left)) as pool:
            created = list(pool.map(create_chart, left, left.values()))
        left = {name: left[name] for name, exists in zip(left, created) if not exists}
    time.sleep(0.2)
