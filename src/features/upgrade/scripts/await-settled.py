"""Waits on a server until a restart would interrupt no chart of RKE2, and Cilium is rolled out."""

from __future__ import annotations

import re

from lib import helm, kube, node, pages, pods, wait

SYSTEM = 'namespaces/kube-system'
# A user's own chart may fail for ever.
RKE2_JOB = re.compile('helm-(install|delete)-rke2-')

releases = helm.Releases(RKE2_JOB.match)


def servers_differ() -> bool:
    """RKE2 stamps each chart with its own version as the least one (charts/build-chart.sh).

    A job on a server that is not upgraded yet fails with that, harmlessly, until its server follows.
    """
    servers = pages.items('/api/v1/nodes?labelSelector=node-role.kubernetes.io%2Fcontrol-plane', 8)
    return len({server['status']['nodeInfo']['kubeletVersion'] for server in servers}) > 1


def missing_chart() -> list[str]:
    """RKE2 applies its charts after it is ready. Two releases may have one chart, with other stamps."""
    if node.setting('IS_NEWEST') != 'true':
        return []
    bundled = (node.DATA / 'bin').resolve().parent / 'charts/rke2-cilium.yaml'
    content = re.search(r'chartContent: *"?([^"\s]+)', bundled.read_text()) if bundled.exists() else None
    if not content:
        return []
    chart = pages.get(f'/apis/helm.cattle.io/v1/{SYSTEM}/helmcharts/rke2-cilium', 8, missing_ok=True)
    if chart.get('spec', {}).get('chartContent') != content[1]:
        return ['RKE2 has not applied its Cilium chart yet']
    # The helm controller writes this together with the job. Until then, the job is that of the former chart.
    written = pages.get(f'/api/v1/{SYSTEM}/configmaps/chart-content-rke2-cilium', 8, missing_ok=True)
    files = written.get('data')
    if files and content[1] not in files.values():
        return ['the Job for the new Cilium chart does not exist yet']
    return []


def pending_releases() -> list[str]:
    """A job that loses its API server leaves a failed release, which RKE2 may answer by uninstalling it."""
    return [
        with_failure(f'Helm is installing {release.name}', helm.job_of(release))
        for release in helm.undeployed_releases()
        if release.status.startswith('pending') or release.status == 'uninstalling'
    ]


def failed_releases() -> list[str]:
    return [helm.describe(release) for release in helm.undeployed_releases()]


def pods_of(job: str) -> list[kube.Object]:
    return pages.items(f'/api/v1/{SYSTEM}/pods?labelSelector=job-name%3D{job}', 8)


def unfinished_jobs() -> list[str]:
    return [
        job['metadata']['name']
        for job in pages.items(f'/apis/batch/v1/{SYSTEM}/jobs', 8)
        if RKE2_JOB.match(job['metadata']['name']) and not job.get('status', {}).get('succeeded')
    ]


def failure_of(job: str) -> str:
    """The termination message of a job names only the step, so the reason comes from its log."""
    for pod in pods_of(job):
        for one in pod.get('status', {}).get('containerStatuses') or []:
            has_ended = 'terminated' in one['state']
            if has_ended and not one['state']['terminated'].get('exitCode'):
                continue
            if has_ended or one.get('restartCount'):
                words = ['-n', 'kube-system', 'logs', pod['metadata']['name'], '--tail=20']
                return pods.last_words(kube.run(*words, *([] if has_ended else ['--previous'])).stdout)
    return ''


def with_failure(text: str, job: str) -> str:
    return ': '.join(filter(None, [text, failure_of(job)]))


def missing_jobs() -> list[str]:
    return [with_failure(f'{job} has not finished', job) for job in unfinished_jobs()]


def running_jobs() -> list[str]:
    """A job runs for a while before its release becomes pending."""
    jobs = [
        pod['metadata']['labels']['job-name']
        for pod in pages.items(f'/api/v1/{SYSTEM}/pods?labelSelector=job-name', 8)
        if any('running' in one['state'] for one in pod.get('status', {}).get('containerStatuses') or [])
    ]
    return [f'{job} is running' for job in jobs if RKE2_JOB.match(job)]


def retry_jobs() -> None:
    """After some refusals by old servers, the kubelet waits up to five minutes for the next attempt."""
    for job in unfinished_jobs():
        for pod in pods_of(job):
            containers = pod.get('status', {}).get('containerStatuses') or []
            if any(one.get('restartCount', 0) >= 3 and 'running' not in one['state'] for one in containers):
                kube.kubectl('-n', 'kube-system', 'delete', 'pod', pod['metadata']['name'], '--wait=false')


def cilium_pods() -> list[kube.Object]:
    return pages.items(f'/api/v1/{SYSTEM}/pods?labelSelector=k8s-app%3Dcilium', 8)


def missing_cilium() -> list[str]:
    daemons = pages.get(f'/apis/apps/v1/{SYSTEM}/daemonsets/cilium', 8)
    status = daemons.get('status', {})
    wanted = status.get('desiredNumberScheduled', 0)
    updated, available = status.get('updatedNumberScheduled', 0), status.get('numberAvailable', 0)
    is_current = status.get('observedGeneration', 0) >= daemons['metadata'].get('generation', 0)
    if is_current and updated == available == wanted:
        return []
    troubles = pods.troubles(cilium_pods())
    return ['; '.join([f'Cilium runs on {min(updated, available)} of {wanted} nodes', *troubles])]


def missing_releases() -> list[str]:
    if servers_differ():
        return pending_releases() or running_jobs()
    releases.poll(is_rest_ready=False)
    return missing_jobs() or failed_releases()


def find_failures() -> dict[str, list[kube.Object]]:
    """A chart's failures count only once all servers have the version."""
    if servers_differ():
        return pods.failures(cilium_pods())
    found = pods.failures([*cilium_pods(), *(pod for job in unfinished_jobs() for pod in pods_of(job))])
    named = {crash['name'] for crash in found['crashes']}
    found['crashes'] += [crash for crash in releases.crashes() if crash['name'] not in named]
    return found


if node.setting('RETRY') == 'true':
    try:
        if not servers_differ():
            retry_jobs()
    except kube.KubeError as error:
        print(f'no Job is retried early: {error}')
# A job begins shortly after its chart has changed, so one look is not enough.
wait.answer_missing(
    lambda: missing_chart() or missing_releases() or missing_cilium(), looks=3, find_failures=find_failures
)
