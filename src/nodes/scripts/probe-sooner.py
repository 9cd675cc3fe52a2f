"""Shortens the readiness probes of RKE2's charts in a new cluster. By default CoreDNS idles for 30 s, and metrics-server for 20 s.

The values go into the HelmChart as soon as RKE2 has created it. A HelmChartConfig would take the only name that the user's own can have; this
way the user's values win. RKE2 leaves fields alone that its manifest lacks. If this program fails, pods only get ready later.
"""

from __future__ import annotations

import json
import time
from pathlib import Path

from lib import node, web

CHARTS = '/apis/helm.cattle.io/v1/namespaces/kube-system/helmcharts'
# For the first server's start, and then for RKE2 to apply its manifests. Disabled charts never appear.
START_SECONDS, APPLY_SECONDS = 900, 20


def probe(tolerated_seconds: int) -> dict[str, object]:
    """Asks every second, and tolerates failures as long as the chart's own probe does (rancher/rke2-charts, values.yaml)."""
    return {
        'readinessProbe': {
            'initialDelaySeconds': 0,
            'periodSeconds': 1,
            'failureThreshold': tolerated_seconds,
        }
    }


VALUES: dict[str, object] = {
    'rke2-coredns': probe(5),
    'rke2-ingress-nginx': {'controller': probe(30)},
    'rke2-metrics-server': probe(30),
    'rke2-traefik': probe(10),
}


def set_values(name: str) -> bool:
    """Whether the chart has values now. Those that a release or the user's own HelmChart brings stay."""
    found = web.fetch_api(f'{CHARTS}/{name}', 5)
    if found.status != 200:
        return False
    if found.json().get('spec', {}).get('valuesContent'):
        return True
    patch = {'spec': {'valuesContent': json.dumps(VALUES[name])}}
    return web.patch_api(f'{CHARTS}/{name}', patch, 'merge-patch+json').status == 200


deadline = time.monotonic() + START_SECONDS
left = list(VALUES)
# RKE2 may be uninstalled meanwhile.
while left and time.monotonic() < deadline and Path(node.setting('CONFIG_FILE')).exists():
    time.sleep(0.25 if len(left) == len(VALUES) else 1)
    left = [name for name in left if not set_values(name)]
    if len(left) < len(VALUES):
        deadline = min(deadline, time.monotonic() + APPLY_SECONDS)
