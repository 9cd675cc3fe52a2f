"""Waits until Cilium is rolled out on NODE_COUNT nodes with the values of VALUES_HASH, for at most WITHIN seconds, or until there are more nodes.

Until the helm job has run, the DaemonSet and the operator are still complete with the old values. On a timeout it reports why pods are not
ready, and the end of the helm job's log if the values are not applied yet: RKE2 retries a failing chart a thousand times, so it never reports
a failure.
"""

from __future__ import annotations

import time
from contextlib import suppress
from typing import Any

from lib import helm, kube, node, pages, pods, wait

NODE_COUNT = int(node.setting('NODE_COUNT'))
# The pods of these nodes neither get ready nor end.
OFFLINE = int(node.setting('OFFLINE'))
PODS = '/api/v1/namespaces/kube-system/pods'
APPS = '/apis/apps/v1/namespaces/kube-system'


def number(workload: kube.Object, key: str) -> int:
    return workload.get('status', {}).get(key) or 0


def is_current(workload: kube.Object) -> bool:
    return bool(number(workload, 'observedGeneration') >= workload.get('metadata', {}).get('generation', 0))


def has_values(workload: kube.Object) -> bool:
    annotations = workload.get('spec', {}).get('template', {}).get('metadata', {}).get('annotations') or {}
    return annotations.get('rke2-action/values') in (node.setting('VALUES_HASH'), node.setting('OTHER_HASH'))


def describe(daemons: kube.Object, operator: kube.Object) -> dict[str, Any]:
    desired = number(daemons, 'desiredNumberScheduled')
    updated, available = number(daemons, 'updatedNumberScheduled'), number(daemons, 'numberAvailable')
    replicas, operators = operator.get('spec', {}).get('replicas', 1), number(operator, 'availableReplicas')
    is_scaled = str(replicas) != node.setting('FORMER_REPLICAS')
    applied = has_values(daemons) and has_values(operator) and is_scaled
    # Old operators count as available until they are deleted.
    rolled = number(operator, 'updatedReplicas') == number(operator, 'replicas') == replicas
    has_operators = operators >= max(replicas - OFFLINE, min(replicas, 1))
    done = applied and rolled and has_operators and is_current(daemons) and is_current(operator)

    def has_agents() -> bool:
        return desired == NODE_COUNT and NODE_COUNT - OFFLINE <= min(updated, available) <= NODE_COUNT

    if done and has_agents():
        # After a restore the DaemonSet has the status of the snapshot, until its controller runs again.
        available = min(available, len(pages.items('/api/v1/nodes', 4, pages.METADATA)))
    return {
        'done': done and has_agents(),
        # One of them may have no machine any more: then waiting does not help.
        'more': desired > NODE_COUNT,
        'applied': applied,
        'desired': desired,
        'updated': updated,
        'available': available,
        'operators': operators,
        'operatorsWanted': replicas,
    }


def probe() -> dict[str, Any]:
    paths = 'daemonsets/cilium', 'deployments/cilium-operator'
    try:
        return describe(*(pages.get(f'{APPS}/{path}', 4, missing_ok=True) for path in paths))
    except kube.KubeError as error:
        return {**describe({}, {}), 'apiError': str(error)[:200]}


def find_stuck_since(pod: kube.Object) -> float | None:
    """None while it pulls an image or its node is down: that says nothing about the values."""
    statuses = kube.container_statuses(pod)
    created = pod['metadata'].get('creationTimestamp')
    if pods.is_unpulled(pod):
        return kube.parse_time(created)
    done = [one.get('state', {}).get('terminated') or {} for one in statuses]
    if any(one.get('restartCount') or pods.end_of(one).get('exitCode') for one in statuses):
        # A restart renews the container's own times.
        passed = [end.get('finishedAt') for end in done if end.get('exitCode') == 0]
        return max(map(kube.parse_time, [created, *passed]))
    running = [one['state']['running'] for one in statuses if 'running' in one.get('state', {})]
    return max((kube.parse_time(run.get('startedAt') or created) for run in running), default=None)


def measure_stuck(agents: list[kube.Object]) -> int:
    new = [pod for pod in agents if has_values({'spec': {'template': pod}})]
    times = [since for since in map(find_stuck_since, new) if since is not None]
    return round(time.time() - min(times)) if times and not any(map(kube.is_ready, new)) else 0


def explain_pods() -> kube.Object:
    agents, operators = (
        pages.items(f'{PODS}?labelSelector={one}', 4)
        for one in ('k8s-app%3Dcilium', 'io.cilium%2Fapp%3Doperator')
    )
    return {'unready': pods.find_troubles(agents + operators)[:4], 'stuckSeconds': measure_stuck(agents)}


def list_crashes() -> list[kube.Object]:
    """Of the control plane, Cilium's chart, and those of its pods that have the new values."""
    return pods.crashes([pod for pod in pages.items(PODS, 4) if is_watched(pod)])[:2]


def is_watched(pod: kube.Object) -> bool:
    metadata = pod['metadata']
    is_control_plane = metadata.get('labels', {}).get('tier') == 'control-plane'
    is_chart = metadata['name'].startswith('helm-install-rke2-cilium-')
    return bool(is_control_plane or is_chart or has_values({'spec': {'template': pod}}))


def read_helm_log() -> str:
    done = kube.run('-n', 'kube-system', 'logs', 'job/helm-install-rke2-cilium', '--tail=60')
    lines = pods.without_trace(done.stdout + done.stderr)
    return '\n'.join(line[:250] for line in lines[-15:])[-1400:]


state = wait.poll(probe, lambda found: found['done'] or found['more'], 0.5)
is_unfinished = not state['done'] and 'apiError' not in state
tail = '' if state['applied'] or 'apiError' in state else read_helm_log()
explained: kube.Object = {'unready': [], 'crashes': []}
with suppress(kube.KubeError):
    if is_unfinished:
        explained.update(explain_pods() if state['applied'] else {})
        explained.update(crashes=list_crashes(), helmError=helm.read_error('rke2-cilium'))
if explained['crashes']:
    # An answer has room for 2,500 bytes.
    explained['unready'], tail = explained['unready'][:2], tail[-900:]
node.answer({**state, **explained, 'tail': tail})
