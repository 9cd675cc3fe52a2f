"""Leaves a process that gives each namespace of a test run a policy that allows its traffic, until the run ends."""

from __future__ import annotations

import json
import time
from contextlib import suppress

from lib import daemon, kube, node, pages, web

HOME = node.setting('NAMESPACE')
POD = f'/api/v1/namespaces/{HOME}/pods/{node.setting("POD")}'
# Conformance has no tests of network policies, so such a namespace belongs to somebody else's run.
NAMESPACES = f'/api/v1/namespaces?labelSelector={node.setting("LABEL")},e2e-framework!%3Dnetpol'
SILENCE_SECONDS = 600


def allow(namespace: str) -> bool:
    """Returns whether the API has answered. If it refuses the policy, the tests may still pass."""
    path = f'/apis/networking.k8s.io/v1/namespaces/{namespace}/networkpolicies'
    return 0 < web.send_api('POST', path, json.loads(node.setting('POLICY'))).status < 500


def follow(run: kube.Object) -> None:
    done: set[str] = set()
    heard_at = time.monotonic()
    while time.monotonic() - heard_at < SILENCE_SECONDS and node.DATA.exists():
        with suppress(kube.KubeError):
            pod = pages.get(POD, 8, missing_ok=True)
            has_ended = any('terminated' in one.get('state', {}) for one in kube.container_statuses(pod))
            if has_ended or pod.get('metadata', {}).get('uid') != run['uid']:
                return
            listed = [one['metadata'] for one in pages.items(NAMESPACES, 8, pages.METADATA)]
            new = {one['name'] for one in listed if one['creationTimestamp'] >= run['creationTimestamp']}
            done.update(filter(allow, {HOME, *new} - done))
            heard_at = time.monotonic()
        time.sleep(0.5)


metadata = pages.get(POD, 8)['metadata']
if not daemon.fork():
    follow(metadata)
