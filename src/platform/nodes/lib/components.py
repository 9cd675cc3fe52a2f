"""Finds out which parts of kube-system are not ready, why, and for how long. src/decisions/failures/components.ts judges that.

All times come from the cluster's own objects, so every step sees what an earlier one has waited for.
"""

from __future__ import annotations

import re
import time
from contextlib import suppress
from typing import NamedTuple

from lib import helm, kube, manifests, pages, pods, policies, pulls, traffic

SYSTEM = 'namespaces/kube-system'
JOB = 'helm-install-'
MOST_TROUBLES = 12
MOST_OTHER_CHARTS = 20
OWNER_KIND = 'objectset.rio.cattle.io/owner-gvk'
MAX_WHY = 400
# The kubelet's reasons for a container that has its image, and is not started.
BLOCKED = 'CreateContainerConfigError', 'CreateContainerError'
# Drops are looked for only after this time, and count only if they are this recent. TCP sends a SYN at least every 32 s.
UNREADY_SECONDS = 10
RECENT_SECONDS = 40
# Without any policy, only Cilium's settings can deny a connection. That is rare, so a healthy start doesn't pay for the search.
UNPOLICED_SECONDS = 40


class State(NamedTuple):
    """`since` and `seen_at` are when the trouble began and when it was last seen, in seconds since the epoch."""

    state: str
    why: str
    since: float
    seen_at: float
    runs: int = 0


class Scene(NamedTuple):
    now: float
    pods: list[kube.Object]
    # The oldest first.
    warnings: list[kube.Object]


def release_of(workload: kube.Object) -> str:
    return str((workload['metadata'].get('annotations') or {}).get('meta.helm.sh/release-name', ''))


def release_of_job(name: str) -> str:
    return name[len(JOB) :] if name.startswith(JOB) else ''


def find_configured() -> set[str]:
    """RKE2's charts that have a HelmChartConfig. Cilium's is ours. Raises KubeError."""
    found = pages.items(f'/apis/helm.cattle.io/v1/{SYSTEM}/helmchartconfigs', 10, missing_ok=True)
    return {one['metadata']['name'] for one in found if one['metadata']['name'].startswith('rke2-')} - {
        'rke2-cilium'
    }


def _created(one: kube.Object) -> float:
    return kube.parse_time(one['metadata'].get('creationTimestamp'))


def _changed(one: kube.Object, condition: str) -> float:
    return kube.parse_time(kube.condition(one, condition).get('lastTransitionTime'))


def _placed(pod: kube.Object) -> float:
    """With tainted servers, RKE2's pods may have waited minutes for the first agent."""
    return _changed(pod, 'PodScheduled') or _created(pod)


def _time_of(event: kube.Object) -> float:
    return kube.parse_time(event.get('lastTimestamp') or event.get('eventTime'))


def _repeated(events: list[kube.Object]) -> State | None:
    """The kubelet and the controllers fail once or twice in many a healthy start."""
    if sum(event.get('count') or 1 for event in events) < 2:
        return None
    since = min(kube.parse_time(event.get('firstTimestamp')) or _time_of(event) for event in events)
    return State('blocked', events[-1].get('message', ''), since, _time_of(events[-1]))


def _container_state(pod: kube.Object, container: kube.Object, now: float) -> State | None:
    waiting, end = container.get('state', {}).get('waiting', {}), pods.end_of(container)
    if waiting.get('reason') in (*pulls.UNPULLED, *BLOCKED):
        state = 'unpulled' if waiting['reason'] in pulls.UNPULLED else 'blocked'
        return State(state, waiting.get('message') or waiting['reason'], _placed(pod), now)
    if container.get('ready') or not pods.is_own_exit(end) or pods.probe_kill(pod, container['name'], end):
        return None
    why = pods.read_reason(pod, container, end) or f'exit code {end.get("exitCode")}'
    runs = container.get('restartCount', 0) + ('running' not in container['state'])
    return State('crashing', why, _placed(pod), kube.parse_time(end.get('finishedAt')), runs)


def _last_line(pod: kube.Object, container: kube.Object) -> str:
    with suppress(kube.KubeError):
        path = (
            f'/api/v1/{SYSTEM}/pods/{pod["metadata"]["name"]}/log?tailLines=5&container={container["name"]}'
        )
        return pods.last_words(b''.join(pages.chunks(path, 3)).decode(errors='replace'))
    return ''


def _pod_state(pod: kube.Object, scene: Scene) -> State:
    scheduled, status = kube.condition(pod, 'PodScheduled'), pod.get('status', {})
    if scheduled.get('status') == 'False':
        return State('unscheduled', scheduled.get('message', ''), _changed(pod, 'PodScheduled'), scene.now)
    containers = kube.container_statuses(pod)
    found = next(filter(None, (_container_state(pod, one, scene.now) for one in containers)), None)
    if found:
        return found
    if status.get('phase') == 'Failed' and status.get('message'):
        return State('blocked', status['message'], _created(pod), scene.now)
    events = [one for one in scene.warnings if one['involvedObject'].get('uid') == pod['metadata'].get('uid')]
    probes = [one for one in events if one.get('reason') == 'Unhealthy']
    unready = next((one for one in containers if not one.get('ready')), {})
    if probes and (unready.get('restartCount') or 'running' in unready.get('state', {})):
        said = _last_line(pod, unready)
        why = probes[-1].get('message', '').strip()[:160] + (said and f'. Its log ends with: {said}')
        return State('unready', why, kube.parse_time(probes[0].get('firstTimestamp')), scene.now)
    has_sandbox = kube.condition(pod, 'PodReadyToStartContainers').get('status') == 'True'
    obstacles = [one for one in events if one.get('reason') != 'FailedScheduling' and not has_sandbox]
    # Only a Job's pod gets here although it is ready.
    why = pods.trouble_of(pod) or 'Helm is still running'
    return _repeated(obstacles) or State('starting', why, _placed(pod), scene.now)


def _describe_peer(drop: kube.Object) -> str:
    """Empty for the outside, which a pod rarely needs in order to start."""
    peer = drop['to']
    if 'world' in ' '.join(peer['entities']):
        return ''
    return f'{"the API server" if drop["port"] == 6443 else peer["pod"] or peer["ip"]} on port {drop["port"]}'


def _find_denial(pod: kube.Object, scene: Scene, seconds: float) -> str:
    """Says so if Hubble has just seen a policy drop the connections of a pod that has failed for `seconds`; else empty."""
    agents = [
        one['metadata']['name']
        for one in scene.pods
        if kube.owner_of(one)['name'] == 'cilium'
        and one['spec'].get('nodeName') == pod['spec'].get('nodeName')
    ]
    with suppress(kube.KubeError):
        possible = [one['name'] for one in policies.find('kube-system')]
        if not possible and seconds >= UNPOLICED_SECONDS:
            possible = ["Cilium's policy enforcement"]
        for drop in traffic.read_drops(agents[0], 10) if possible and agents else []:
            is_recent = drop['at'] > scene.now - RECENT_SECONDS
            if is_recent and drop['from']['pod'] == pod['metadata']['name'] and _describe_peer(drop):
                names = [f'{one.get("kind")} {one.get("name")}' for one in drop['deniedBy']] or possible
                return f'{" or ".join(names[:3])} drops its connections to {_describe_peer(drop)}'
    return ''


def _owner_state(owner: kube.Object, scene: Scene) -> tuple[State, str]:
    """Also returns the node of the pod that it describes."""
    name = owner['metadata']['name']
    own = [pod for pod in scene.pods if kube.owner_of(pod)['name'] == name]
    unready = [
        pod
        for pod in own
        if not pod['metadata'].get('deletionTimestamp') and pod.get('status', {}).get('phase') != 'Succeeded'
        # A Job's pod is ready while it runs.
        if not kube.is_ready(pod) or release_of_job(name)
    ]
    if not unready:
        refusals = [
            event
            for event in scene.warnings
            if event.get('reason') == 'FailedCreate'
            and re.fullmatch(rf'{re.escape(name)}(-\w{{8,10}})?', event['involvedObject'].get('name', ''))
        ]
        return _repeated(refusals) or State('starting', 'a pod is missing', _created(owner), scene.now), ''
    # A replica without a node may wait for the next one to join. That says nothing while another is starting.
    pod = max(unready, key=lambda one: (bool(one['spec'].get('nodeName')), _created(one)))
    state = _pod_state(pod, scene)
    if state.state in ('unready', 'crashing') and scene.now - state.since >= UNREADY_SECONDS:
        denial = _find_denial(pod, scene, scene.now - state.since)
        state = State('denied', denial, state.since, scene.now) if denial else state
    return state, pod['spec'].get('nodeName', '')


def _counts(workload: kube.Object) -> tuple[int, int]:
    """How many of its pods are ready, and how many it wants."""
    status = workload.get('status', {})
    wanted = workload['spec'].get('replicas', status.get('desiredNumberScheduled', 0))
    return status.get('readyReplicas', status.get('numberReady', 0)), wanted


def _selects_no_node(workload: kube.Object) -> str:
    """A DaemonSet that wants no pod looks ready. Charts also have some for Windows."""
    pod = workload['spec'].get('template', {}).get('spec', {})
    chosen = {key: value for key, value in pod.get('nodeSelector', {}).items() if key != 'kubernetes.io/os'}
    is_empty = workload.get('status', {}).get('observedGeneration') and not _counts(workload)[1]
    if 'replicas' in workload['spec'] or not is_empty or not chosen:
        return ''
    return f'no node that it tolerates has the labels of its nodeSelector: {", ".join(chosen)}'


class Part(NamedTuple):
    name: str
    release: str
    state: State
    node: str = ''
    is_down: bool = True
    namespace: str = 'kube-system'


def _find_workloads(scene: Scene, configured: set[str]) -> list[Part]:
    parts = []
    for kind in 'deployments', 'daemonsets':
        for one in pages.items(f'/apis/apps/v1/{SYSTEM}/{kind}', 10):
            name, release, (ready, wanted) = one['metadata']['name'], release_of(one), _counts(one)
            if ready < wanted:
                parts.append(Part(name, release, *_owner_state(one, scene), is_down=not ready))
            elif configured & {name, release} and _selects_no_node(one):
                state = State('unscheduled', _selects_no_node(one), _created(one), scene.now)
                parts.append(Part(name, release, state))
    return parts


def _find_releases(scene: Scene, jobs: list[kube.Object], failed: dict[helm.Release, str]) -> list[Part]:
    parts = {
        job['metadata']['name']: Part(
            job['metadata']['name'], release_of_job(job['metadata']['name']), *_owner_state(job, scene)
        )
        for job in jobs
        if not job.get('status', {}).get('succeeded')
    }
    # With the policies `retry` and `abort`, the Job no longer tells why Helm has failed.
    for release, error in failed.items():
        name = helm.job_of(release)
        if not (name in parts and parts[name].state.why.startswith('Error: ')):
            runs = release.failures if error else 0
            parts[name] = Part(
                name, release.name, State('crashing', error or helm.describe(release), 0, scene.now, runs)
            )
    return list(parts.values())


def _read_scene(namespace: str, pod_query: str = '') -> Scene:
    path = f'/api/v1/namespaces/{namespace}'
    warnings = pages.items(f'{path}/events?fieldSelector=type%3DWarning', 10, missing_ok=True)
    return Scene(time.time(), list(pages.each(f'{path}/pods{pod_query}', 10)), sorted(warnings, key=_time_of))


def _find_other_charts() -> list[Part]:
    """The HelmCharts of manifests outside kube-system that aren't installed. A chart's Job runs in the chart's namespace."""
    listed = pages.items('/apis/helm.cattle.io/v1/helmcharts', 10, pages.METADATA, missing_ok=True)
    charts = [
        (chart['namespace'], chart['name'])
        for chart in (one['metadata'] for one in listed)
        if chart['namespace'] != 'kube-system'
        and (chart.get('annotations') or {}).get(OWNER_KIND, '').endswith('Kind=Addon')
    ]
    parts = []
    for namespace, name in charts[:MOST_OTHER_CHARTS]:
        job = pages.get(f'/apis/batch/v1/namespaces/{namespace}/jobs/{JOB}{name}', 10, missing_ok=True)
        if job and not job.get('status', {}).get('succeeded'):
            scene = _read_scene(namespace, f'?labelSelector=job-name%3D{JOB}{name}')
            parts.append(Part(JOB + name, name, *_owner_state(job, scene), namespace=namespace))
    return parts


def _find_manifests(scene: Scene) -> list[Part]:
    parts = []
    for addon in manifests.find_unapplied():
        refusals, file = manifests.find_refusals(addon), manifests.file_of(addon)
        events = [
            one for one in scene.warnings if one['involvedObject'].get('uid') == addon['metadata']['uid']
        ]
        since = _created(addon)
        parts += [
            Part(one.subject, '', State('unapplied', one.why, since, scene.now)) for one in refusals or []
        ]
        if events and not refusals:
            # The API would take it now, so only a failure from after the last progress says something.
            why = re.sub('^.*" failed: ', '', events[-1].get('message', ''))
            parts.append(Part(file, '', State('pending', why, since, _time_of(events[-1]))))
    return parts


def _done_at(pod: kube.Object) -> float:
    """When it became ready or succeeded; else 0. Without a readiness probe, a pod is ready after each of its crashes."""
    if pod.get('status', {}).get('phase') != 'Succeeded':
        has_restarted = any(one.get('restartCount') for one in kube.container_statuses(pod))
        has_probe = any('readinessProbe' in one for one in pod['spec'].get('containers', []))
        if not kube.is_ready(pod) or (has_restarted and not has_probe):
            return 0
    return _changed(pod, 'Ready')


def _shorten(text: str) -> str:
    """In the middle, because the cause comes last. Without ids, so that a reason repeats."""
    text = ' '.join(re.sub(r'rpc error: code = \w+ desc = | ?"?[0-9a-f]{64}"?', '', text).split())
    return text if len(text) <= MAX_WHY else f'{text[:120]} ... {text[125 - MAX_WHY :]}'


def read(configured: set[str], failed: dict[helm.Release, str]) -> kube.Object:
    """`configured` has the names of releases and workloads that the user has asked for, and `failed` Helm's errors.

    Raises KubeError.
    """
    scene = _read_scene('kube-system')
    jobs = [
        job
        for job in pages.items(f'/apis/batch/v1/{SYSTEM}/jobs', 10)
        if release_of_job(job['metadata']['name'])
    ]
    parts = _find_releases(scene, jobs, failed) + _find_workloads(scene, configured) + _find_manifests(scene)
    other_charts = _find_other_charts()
    parts += other_charts
    troubled = {part.name for part in parts}
    born = _created(pages.get(f'/api/v1/{SYSTEM}', 10, missing_ok=True) or {'metadata': {}})
    # Whatever has become ready may have removed an obstacle of the others.
    progress = max(
        [born, *(_done_at(pod) for pod in scene.pods if kube.owner_of(pod)['name'] not in troubled)]
    )
    of_rke2 = {release_of_job(job['metadata']['name']) for job in jobs}
    of_rke2.update(part.release for part in other_charts)
    return {
        'age': round(scene.now - born),
        'quietSeconds': round(scene.now - progress),
        'troubles': [
            {
                'name': part.name[:100],
                'release': part.release
                if part.release in of_rke2 or part.release.startswith('rke2-')
                else '',
                'isConfigured': bool(configured & {part.name, part.release}),
                'isDown': part.is_down,
                'node': part.node,
                **({'namespace': part.namespace} if part in other_charts else {}),
                'state': part.state.state,
                'why': _shorten(part.state.why),
                'runs': part.state.runs,
                'age': round(scene.now - max(part.state.since, born)),
                'seconds': max(0, round(part.state.seen_at - max(part.state.since, progress))),
            }
            for part in sorted(parts, key=lambda part: not configured & {part.name, part.release})[
                :MOST_TROUBLES
            ]
        ],
    }
