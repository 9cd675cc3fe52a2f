"""Cordons NODE and evicts its pods, for at most WITHIN seconds. Runs on a server.

The API server keeps to PodDisruptionBudgets. Pods of DaemonSets and static pods stay. One drain may take
several calls, which have the same ORDER.
"""

from __future__ import annotations

import json
import time
from contextlib import suppress
from typing import NamedTuple

from lib import eviction, kube, node, pages

NAME = node.setting('NODE')
PAUSE_SECONDS = 1
PROGRESS_FILE = node.OWN_DATA / f'drain-{NAME}.json'


class Progress(NamedTuple):
    order: str
    # The pods that were there at the start, by UID. A pod that tolerates the cordon may come back any
    # number of times, as Cilium's operator does.
    pods: list[str]
    # The controllers that have lost a ready pod, by UID.
    disturbed: list[str]


def name_of(pod: kube.Object) -> str:
    return f'{pod["metadata"]["namespace"]}/{pod["metadata"]["name"]}'


def controller_of(pod: kube.Object) -> kube.Object:
    owners: list[kube.Object] = pod['metadata'].get('ownerReferences') or []
    return next((one for one in owners if one.get('controller')), {})


def is_terminating(pod: kube.Object) -> bool:
    return 'deletionTimestamp' in pod['metadata']


def tolerates_cordon(pod: kube.Object) -> bool:
    return any(
        one.get('key', '') in ('', 'node.kubernetes.io/unschedulable')
        and one.get('effect', '') in ('', 'NoSchedule')
        for one in pod['spec'].get('tolerations') or []
    )


def list_pods() -> list[kube.Object]:
    return [
        pod
        for pod in pages.items(f'/api/v1/pods?fieldSelector=spec.nodeName%3D{NAME}')
        if controller_of(pod).get('kind') != 'DaemonSet'
        and 'kubernetes.io/config.mirror' not in (pod['metadata'].get('annotations') or {})
    ]


def cordon() -> None:
    """With a label, so that only this cordon is ended later, and not one that a user has set before."""
    patch = {'metadata': {'labels': {node.setting('MARK'): 'true'}}, 'spec': {'unschedulable': True}}
    kube.kubectl('patch', 'node', NAME, '--type=merge', '--patch', json.dumps(patch))


def load_progress(pods: list[kube.Object]) -> Progress:
    try:
        progress = Progress(**json.loads(PROGRESS_FILE.read_text()))
        if progress.order == node.setting('ORDER'):
            return progress
    except (OSError, ValueError):
        pass
    return Progress(node.setting('ORDER'), [pod['metadata']['uid'] for pod in pods], [])


def is_last_ready(pod: kube.Object) -> bool:
    """Whether its controller has other pods, none of which is ready."""
    others = [
        one
        for one in pages.items(f'/api/v1/namespaces/{pod["metadata"]["namespace"]}/pods')
        if controller_of(one).get('uid') == controller_of(pod)['uid'] and name_of(one) != name_of(pod)
    ]
    return bool(others) and not any(kube.is_ready(one) and not is_terminating(one) for one in others)


def evict(pod: kube.Object, progress: Progress) -> str:
    """Evicts a pod if it may leave now. Returns why it is still there."""
    if is_terminating(pod):
        return 'still terminating'
    controller = controller_of(pod).get('uid') if kube.is_ready(pod) else None
    # Without a budget, all replicas on this node would end at once.
    if node.setting('KEEP_ONE') == 'true' and controller in progress.disturbed and is_last_ready(pod):
        return 'no other replica is ready yet'
    try:
        eviction.evict(pod)
    except kube.KubeError as error:
        if error.reason == 'TooManyRequests':
            return 'its PodDisruptionBudget currently blocks eviction'
        return str(error)[:160]
    if controller and controller not in progress.disturbed:
        progress.disturbed.append(controller)
    return 'still terminating'


def drain(unmanaged: set[str]) -> kube.Object:
    """Adds the pods that nothing starts again to `unmanaged`."""
    deadline = time.monotonic() + int(node.setting('WITHIN'))
    while True:
        found = pages.get(f'/api/v1/nodes/{NAME}', missing_ok=True)
        if not found:
            return {'gone': True}
        if not found.get('spec', {}).get('unschedulable'):
            cordon()
        # Without a kubelet no pod ever ends.
        if not kube.is_ready(found):
            return {'notReady': True}
        pods = list_pods()
        progress = load_progress(pods)
        pods = [pod for pod in pods if pod['metadata']['uid'] in progress.pods or not tolerates_cordon(pod)]
        if not pods:
            with suppress(FileNotFoundError):
                PROGRESS_FILE.unlink()
            return {}
        running = [pod for pod in pods if pod.get('status', {}).get('phase') not in ('Succeeded', 'Failed')]
        unmanaged.update(name_of(pod) for pod in running if not controller_of(pod))
        waiting = []
        try:
            for pod in pods:
                # The script has a minute more. The next call continues.
                is_late = time.monotonic() > deadline + 15
                waiting.append(f'{name_of(pod)} ({"not evicted yet" if is_late else evict(pod, progress)})')
        finally:
            PROGRESS_FILE.write_text(json.dumps(progress._asdict()))
        if time.monotonic() >= deadline:
            return {'missing': f'{len(waiting)} of its pods', 'waiting': waiting[:5]}
        time.sleep(PAUSE_SECONDS)


def main() -> None:
    unmanaged: set[str] = set()
    try:
        result = drain(unmanaged)
    except kube.KubeError as error:
        result = {'missing': str(error)}
    node.answer({'missing': '', 'gone': False, 'waiting': [], 'unmanaged': sorted(unmanaged)[:10], **result})


main()
