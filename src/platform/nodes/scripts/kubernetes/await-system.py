"""Waits at most WITHIN seconds for the cluster's DNS and what the user has configured, and with SCOPE=all for the rest of kube-system.

Answers with what is missing, and why.
"""

from __future__ import annotations

import re
import socket
import time
from contextlib import suppress
from functools import partial

from lib import charts, components, helm, kube, manifests, node, pages, pods, web

SYSTEM = 'namespaces/kube-system'
JOBS = f'/apis/batch/v1/{SYSTEM}/jobs'
IS_ALL = node.setting('SCOPE') == 'all'
# Names of releases and workloads.
CONFIGURED = set(node.setting('CONFIGURED').split())
# Without IS_ALL, the ends of the other names that are waited for.
NEEDED = ('rke2-coredns', *node.setting('ALSO').split())
# No application needs Hubble's UI.
IGNORED = ({'hubble-ui'} - CONFIGURED) | set(node.setting('IGNORED').split())

# The charts of these two hard-code probes that pass up to 10 s after the pod works (rancher/rke2-charts). The check `hubble` asks the relay
# itself, so it only has to run. No check asks the snapshot controller, so this script sends its readiness probe through the API server.
RELAY = 'hubble-relay'
SNAPSHOT_CONTROLLER = 'rke2-snapshot-controller'
SNAPSHOT_PROBE = '8080/proxy/healthz/leader-election'

get = partial(pages.get, limit=10, missing_ok=True)


def by_name(path: str) -> dict[str, kube.Object]:
    return {item['metadata']['name']: item for item in pages.items(path, 10)}


def is_ready(workload: kube.Object) -> bool:
    """For a Deployment or a DaemonSet. For DNS alone, one pod is enough."""
    status = workload.get('status', {})
    wanted = workload['spec'].get('replicas', status.get('desiredNumberScheduled', 0))
    ready = status.get('readyReplicas', status.get('numberReady', 0))
    is_current = status.get('observedGeneration', 0) >= workload['metadata'].get('generation', 0)
    return bool(is_current and ready >= (wanted if IS_ALL else min(wanted, 1)))


def has_crashed(container: kube.Object) -> bool:
    """Without DNS, the kubelet keeps stopping the relay, which is no crash. Waiting would only delay the checks that say so."""
    code = container.get('lastState', {}).get('terminated', {}).get('exitCode')
    return bool(container.get('restartCount')) and code not in (0, 137, 143)


def is_running(pod: kube.Object) -> bool:
    """A pod that has crashed may do so again, so it has to get ready."""
    containers = pod.get('status', {}).get('containerStatuses') or [{}]
    return all('running' in one.get('state', {}) and not has_crashed(one) for one in containers)


def passes_snapshot_probe(pod_name: str) -> bool:
    return web.fetch_api(f'/api/v1/{SYSTEM}/pods/{pod_name}:{SNAPSHOT_PROBE}', 1).status == 200


def works_already(name: str, deployment: kube.Object) -> bool:
    """Whether a Deployment that isn't ready only waits for the kubelet's next probe."""
    if not IS_ALL or name not in (RELAY, SNAPSHOT_CONTROLLER):
        return False
    selector = ','.join(
        f'{key}%3D{value}' for key, value in deployment['spec']['selector']['matchLabels'].items()
    )
    found = by_name(f'/api/v1/{SYSTEM}/pods?labelSelector={selector}')
    all_run = len(found) >= deployment['spec']['replicas'] and all(map(is_running, found.values()))
    return all_run and (name == RELAY or all(map(passes_snapshot_probe, found)))


def is_starting(name: str, workload: kube.Object) -> bool:
    return not is_ready(workload) and not works_already(name, workload)


def is_awaited(name: str, release: str = '') -> bool:
    is_configured = CONFIGURED.intersection([name, release or components.release_of_job(name)])
    return (IS_ALL or name.endswith(NEEDED) or bool(is_configured)) and name not in IGNORED


def find_held(jobs: dict[str, kube.Object]) -> list[str]:
    """The Jobs that are still to follow those of their CRDs. Ends holds that preset-charts.py has left."""
    due = [
        name[: -len('-crd')]
        for name, job in jobs.items()
        if re.fullmatch('helm-install-rke2-.+-crd', name) and job.get('status', {}).get('succeeded')
    ]
    return [
        name
        for name in due
        # It may have been created since the list was read.
        if name not in jobs and (not charts.release(name[len('helm-install-') :]) or get(f'{JOBS}/{name}'))
    ]


def find_starting() -> list[str]:
    """Jobs are read first: the workloads of one that has ended exist."""
    jobs = by_name(JOBS)
    CONFIGURED.update(components.find_configured())
    names = find_held(jobs) + [
        name
        for name, job in jobs.items()
        if name.startswith('helm-install-rke2-') and not job.get('status', {}).get('succeeded')
    ]
    return [name for name in names if is_awaited(name)] + [
        name
        for kind in ('deployments', 'daemonsets')
        for name, one in by_name(f'/apis/apps/v1/{SYSTEM}/{kind}').items()
        if is_awaited(name, components.release_of(one)) and is_starting(name, one)
    ]


releases = helm.Releases(is_awaited)


def answers_dns(address: str) -> bool:
    """Asks a DNS server for its own name (RFC 1035, 4.1), which needs neither the cluster's domain nor the internet."""
    labels = [*reversed(address.split('.')), 'in-addr', 'arpa', '']
    name = b''.join(bytes([len(label)]) + label.encode() for label in labels)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as connection:
        connection.settimeout(1)
        try:
            connection.connect((address, 53))
            connection.send(bytes.fromhex('000101000001000000000000') + name + bytes.fromhex('000c0001'))
            return bool(connection.recv(512))
        except OSError:
            return False


def find_silent() -> list[str]:
    """The Services that don't answer yet, although their pods are ready."""
    address = get(f'/api/v1/{SYSTEM}/services/rke2-coredns-rke2-coredns').get('spec', {}).get('clusterIP')
    if address and not answers_dns(address):
        return [f'DNS at {address}']
    # Until then, kubectl and Helm fail to list the API's resources.
    has_metrics = is_awaited('rke2-metrics-server')
    metrics = get('/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io') if has_metrics else {}
    return (
        ['the metrics API']
        if metrics and kube.condition(metrics, 'Available').get('status') != 'True'
        else []
    )


def find_missing() -> list[str]:
    try:
        # A policy that RKE2 is about to apply may break what works now.
        names = find_starting() or find_silent() or manifests.find_pending()
        releases.poll(is_rest_ready=not names)
        return [job for job in releases.undeployed if job not in names] + names
    except kube.KubeError as error:
        return [f'the API ({error})']


def explain(missing: list[str]) -> kube.Object:
    found = []
    with suppress(kube.KubeError):
        found = pages.items(f'/api/v1/{SYSTEM}/pods', 10)
    crashes = pods.crashes([pod for pod in found if kube.owner_of(pod)['name'] in missing])
    # With other policies than `retry`, the Job of a failed release crashes too.
    named = {crash['name'] for crash in crashes}
    answer: kube.Object = {
        'crashes': (crashes + [one for one in releases.crashes() if one['name'] not in named])[:3]
    }
    with suppress(kube.KubeError):
        answer['components'] = components.read(
            CONFIGURED, {one: releases.errors[job] for job, one in releases.failing().items()}
        )
    return answer


deadline = time.monotonic() + int(node.setting('WITHIN'))
missing = find_missing()
while missing and time.monotonic() < deadline:
    # Each poll lists all workloads, so it is frequent only near the end.
    time.sleep(min(0.5 * len(missing), 2))
    missing = find_missing()
node.answer({'missing': [name[:70] for name in missing[:15]], **(explain(missing) if missing else {})})
