"""Replaces the EBS chart's controller, which runs on the pod network, with OBJECTS. Answers what is still missing; call it again until nothing is.

The chart's controller goes only once the new one is ready, so that volumes are attached and created throughout.
"""

from __future__ import annotations

import json

from lib import kube, node, pages, web

CHART = '/apis/helm.cattle.io/v1/namespaces/kube-system/helmcharts/aws-ebs-csi-driver'
OLD_PODS = '/api/v1/namespaces/kube-system/pods?labelSelector=app%3Debs-csi-controller'


def path_of(item: kube.Object) -> str:
    version, metadata = item['apiVersion'], item['metadata']
    root = '/api/v1' if version == 'v1' else f'/apis/{version}'
    scope = f'/namespaces/{metadata["namespace"]}' if 'namespace' in metadata else ''
    return f'{root}{scope}/{item["kind"].lower()}s/{metadata["name"]}'


def patch(path: str, body: object, kind: str) -> None:
    response = web.send_api('PATCH', path, body, kind)
    if response.status not in (200, 201):
        node.fail(f'{path}: {response.error or response.json().get("message")}')


def needs_hops(pod: kube.Object) -> bool:
    return not pod['spec'].get('hostNetwork') and pod['status'].get('phase') not in ('Failed', 'Succeeded')


def advance(objects: list[kube.Object]) -> str:
    chart = pages.get(CHART, missing_ok=True)
    has_old_pods = any(needs_hops(pod) for pod in pages.get(OLD_PODS)['items'])
    if not chart:
        return 'foreign' if has_old_pods else 'nothing'
    if chart['spec'].get('set', {}).get('nodeComponentOnly'):
        return 'removal' if has_old_pods else 'nothing'
    for item in objects:
        patch(f'{path_of(item)}?fieldManager=rke2-action&force=true', item, 'apply-patch+yaml')
    if not pages.get(path_of(objects[-1])).get('status', {}).get('numberReady'):
        return 'controller'
    patch(CHART, {'spec': {'set': {'nodeComponentOnly': 'true'}}}, 'merge-patch+json')
    return 'removal'


node.answer({'missing': advance(json.loads(node.setting('OBJECTS')))})
