"""Gives RKE2's charts in a new cluster the values in CHART_VALUES, a JSON object by the charts' names.

A HelmChartConfig would take the only name that the user's own can have. So this creates each HelmChart with nothing but values, in the seconds
between its CRD and RKE2's manifests. RKE2 ignores it until it adds the chart (k3s-io/helm-controller, shouldManage), and keeps the values
(rancher/wrangler, pkg/apply). A HelmChart that exists is left alone: a change would replace its job half-way, which can hang.

Those in ORDERED also wait for the chart of their CRDs, if they have one.
"""

from __future__ import annotations

import json
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from lib import charts, kube, node, pages, web

JOBS = '/apis/batch/v1/namespaces/kube-system/jobs'
START_SECONDS = 900
# After this time a chart starts without its CRDs, as it would in RKE2.
HOLD_SECONDS = 300

held: set[str] = set()


def create_chart(name: str, values: object) -> bool:
    """Whether the HelmChart exists now."""
    if name in node.setting('ORDERED').split() and charts.has_crd_chart(name):
        held.add(name)
    chart = {
        'apiVersion': 'helm.cattle.io/v1',
        'kind': 'HelmChart',
        'metadata': {'name': name, 'annotations': {charts.UNMANAGED: charts.HOLDER} if name in held else {}},
        'spec': {'valuesContent': json.dumps(values)},
    }
    return web.send_api('POST', charts.PATH, chart).status in (201, 409)


def has_crds(name: str) -> bool:
    job = pages.get(f'{JOBS}/helm-install-{name}-crd', 5, missing_ok=True)
    return 'succeeded' in job.get('status', {})


def may_go_on() -> bool:
    """RKE2 may be uninstalled meanwhile."""
    return time.monotonic() < deadline and Path(node.setting('CONFIG_FILE')).exists()


deadline = time.monotonic() + START_SECONDS
left = json.loads(node.setting('CHART_VALUES'))
while left and may_go_on():
    with suppress(kube.KubeError):
        # This fails until the CRD exists.
        pages.get(f'{charts.PATH}?limit=1', 5)
        # The API server delays each request for a new CRD by 2 s (k8s.io/apiextensions-apiserver, customresource_handler.go).
        with ThreadPoolExecutor(len(left)) as pool:
            created = list(pool.map(create_chart, left, left.values()))
        left = {name: left[name] for name, exists in zip(left, created) if not exists}
    time.sleep(0.2)
held_until = time.monotonic() + HOLD_SECONDS
while held and may_go_on():
    time.sleep(1)
    with suppress(kube.KubeError):
        due = [name for name in held if time.monotonic() > held_until or has_crds(name)]
        held -= {name for name in due if charts.release(name)}
