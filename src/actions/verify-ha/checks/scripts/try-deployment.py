"""Runs one pod as an application would, through the controllers and the scheduler, and deletes it again. Runs on a server."""

from __future__ import annotations

import json
import time
from typing import Tuple

from lib import admission, images, kube, namespaces, node, pages, pods, web

NAME = node.setting('NAMESPACE')
HOME = f'{namespaces.ALL}/{NAME}'
DEPLOYMENTS = f'/apis/apps/v1/namespaces/{NAME}/deployments'
CLASSES = '/apis/scheduling.k8s.io/v1/priorityclasses'
PODS = f'{HOME}/pods?labelSelector=ordinary%3Dtrue'
OBJECTS = json.loads(node.setting('OBJECTS'))
WITHIN = int(node.setting('WITHIN'))
STARTS_WITHIN = int(node.setting('STARTS_WITHIN'))
# Their pods are no applications.
OF_THE_CLUSTER = 'kube-system', 'local-path-storage'

# A state of deployment-script.ts, with the reason. `starting` is never the answer.
State = Tuple[str, str]


def create(path: str, body: kube.Object) -> State | None:
    refusal = admission.create(path, body)
    return refusal and (
        'refused' if refusal.is_denied else 'failed',
        f'creating a {body["kind"]}: {refusal.why}',
    )


def create_all() -> State | None:
    owner = {
        'apiVersion': 'v1',
        'kind': 'Namespace',
        'name': NAME,
        'uid': pages.get(HOME, 8)['metadata']['uid'],
    }
    # So it goes with the namespace, also if this script is killed.
    OBJECTS['priority']['metadata']['ownerReferences'] = [owner]
    OBJECTS['deployment']['spec']['template']['spec']['containers'][0]['image'] = images.pause()
    return create(CLASSES, OBJECTS['priority']) or create(DEPLOYMENTS, OBJECTS['deployment'])


def without_pod() -> State:
    deployment = pages.get(f'{DEPLOYMENTS}/ordinary', 8)
    why = kube.condition(deployment, 'ReplicaFailure').get('message', '')
    if not why:
        return 'uncreated', f'its Deployment has no pod after {WITHIN} s'
    # A controller creates the account, and admission sees the PriorityClass a moment late.
    is_passing = any(words in why for words in ('service account', 'PriorityClass', 'Internal error'))
    return 'uncreated' if is_passing else 'refused', why


def state_of(pod: kube.Object) -> State:
    scheduled, status = kube.condition(pod, 'PodScheduled'), pod.get('status', {})
    waiting = [one['state'].get('waiting', {}) for one in kube.container_statuses(pod)]
    why = next(filter(None, (one.get('message') for one in [status, *waiting])), '')
    if status.get('phase') == 'Running':
        return 'running', pod['spec']['nodeName']
    if scheduled.get('reason') == 'Unschedulable' or str(status.get('reason')).startswith('OutOf'):
        is_changed = pod['spec'].get('nodeSelector') or pod['spec'].get('affinity')
        return 'refused' if is_changed else 'unschedulable', scheduled.get('message') or why
    # Admission has added a gate, or a container.
    if scheduled.get('reason') == 'SchedulingGated' or any(
        'Image' in one.get('reason', '') for one in waiting
    ):
        return 'refused', scheduled.get('message') or why
    if not pod['spec'].get('nodeName'):
        return 'unscheduled', scheduled.get(
            'message'
        ) or f'no scheduler has taken up its pod after {WITHIN} s'
    return ('failed', why) if why else ('starting', pod['spec']['nodeName'])


def is_about_to_run(pod: kube.Object) -> bool:
    """Whether the kubelet has admitted it, on a node that has just started a test pod.

    Waiting for the rest would prove nothing new, and a Cilium that has just started lets a pod through only every 10 s or so: its
    limit `endpoint-create` adjusts to the slow first ones.
    """
    beside = f'{HOME}/pods?fieldSelector=spec.nodeName%3D{pod["spec"]["nodeName"]}'
    return bool(kube.container_statuses(pod)) and any(
        one.get('status', {}).get('phase') == 'Running' for one in pages.items(beside, 8)
    )


def is_current(pod: kube.Object) -> bool:
    """The pod of an earlier try, without the tolerations of this one, may not have been collected yet."""
    wanted = {one['key'] for one in OBJECTS['deployment']['spec']['template']['spec']['tolerations']}
    tolerated = {one.get('key') for one in pod['spec'].get('tolerations', [])}
    return wanted <= tolerated and not pod['metadata'].get('deletionTimestamp')


def await_pod() -> State:
    started = time.monotonic()
    while True:
        found = [pod for pod in pages.items(PODS, 8) if is_current(pod)]
        state, detail = state_of(found[0]) if found else without_pod()
        waited = time.monotonic() - started
        if state == 'starting' and is_about_to_run(found[0]):
            return 'running', detail
        if state == 'starting' and waited > STARTS_WITHIN:
            late = f'its pod on {detail} has not started after {STARTS_WITHIN} s'
            return 'failed', ': '.join(filter(None, [late, pods.last_warning(found[0])]))
        if state in ('running', 'unschedulable', 'refused') or (state != 'starting' and waited > WITHIN):
            return state, detail
        time.sleep(0.3 if waited < WITHIN else 1)


def has_applications() -> bool:
    """Whether a pod outside the cluster's own namespaces has found room on a node that takes ordinary pods, be it a test pod."""
    open_nodes = {
        one['metadata']['name']
        for one in pages.each('/api/v1/nodes', 8)
        if all(taint['effect'] == 'PreferNoSchedule' for taint in one['spec'].get('taints') or [])
    }
    return any(
        pod['metadata']['namespace'] not in OF_THE_CLUSTER and pod['spec'].get('nodeName') in open_nodes
        for pod in pages.each('/api/v1/pods?fieldSelector=status.phase%3DRunning', 8)
    )


try:
    kind, reason = create_all() or await_pod()
finally:
    # An autoscaler must not see the pod for long.
    web.send_api('DELETE', f'{DEPLOYMENTS}/ordinary', {})
    web.send_api('DELETE', f'{CLASSES}/{NAME}', {})
is_full = kind == 'unschedulable' and has_applications()
node.answer({'state': 'full' if is_full else kind, 'why': ' '.join(reason.split())[:400], 'end': True})
