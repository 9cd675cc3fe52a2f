"""Writes a snapshot of the cluster's workloads, with the logs of LOGS_OF, as gzipped JSON to the file in its argument.

It judges nothing: src/features/diagnosis does. With TRAFFIC it also reads statuses, releases and the job's
recording, asks Hubble for dropped connections, and connects to the pods of Services.
"""

from __future__ import annotations

import gzip
import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Iterable, Iterator

from lib import events, kube, logs, node, pages, recorder, redaction, releases, snapshot, statuses, traffic

MAX_OBJECTS = 400
MAX_REPLICAS = 100
MAX_RELEASES = 100
MAX_HUBBLE_NODES = 12
MAX_CONNECTIONS = 64
MAX_LOGS = 60
MAX_RECORDED_LOGS = 40
# Of each list of the history.
MAX_RECORDED_BYTES = 250000
MAX_LINES = int(node.setting('MAX_LINES'))
MAX_PACKED = int(node.setting('MAX_PACKED'))
NAMESPACES = node.setting('LOGS_OF').split()
DEADLINE = time.monotonic() + int(node.setting('WITHIN'))

# Why a list is incomplete, by its name.
unread: dict[str, str] = {}
# The logs that LOGS_OF asks for, each with the uid of its pod and whether that is fine.
asked: list[tuple[kube.Object, str, bool]] = []
# Of all pods, also of those that another replica stands for.
pod_uids: set[str] = set()
# The kubelet's events name a static pod by the hash of its file, and not by the uid of its mirror in the API.
mirrors: dict[str, str] = {}


def seconds_left(most: int = 8) -> int:
    """For one request. Raises KubeError after the deadline."""
    left = int(DEADLINE - time.monotonic())
    if left < 1:
        raise kube.KubeError('there was no time left')
    return min(left, most)


def each(name: str, path: str, accept: str = pages.WHOLE) -> Iterator[kube.Object]:
    try:
        # The kind may not exist, as with another network plugin.
        yield from pages.each(path, seconds_left, accept, missing_ok=True)
    except kube.KubeError as error:
        unread[name] = str(error)


def limited(name: str, found: list[Any], most: int = MAX_OBJECTS) -> list[Any]:
    if len(found) > most:
        unread[name] = f'only {most} of {len(found)} were read'
    return found[:most]


def read_list(source: snapshot.Source) -> list[Any]:
    found: list[Any] = []
    for reduced in map(source.reduce, each(source.name, source.path)):
        if source.kind != 'ReplicaSet' or reduced['lacksPods']:
            found += reduced if isinstance(reduced, list) else [reduced]
    return sorted(found, key=lambda item: not item['faults']) if source.name == 'nodes' else found


def read_pods() -> Iterator[kube.Object]:
    """Raises KubeError."""
    for resource in pages.each('/api/v1/pods', seconds_left):
        pod = snapshot.pod(resource)
        mirrored = resource['metadata'].get('annotations', {}).get('kubernetes.io/config.mirror')
        if mirrored:
            mirrors[mirrored] = pod['uid']
        if logs.is_asked(pod['namespace'], NAMESPACES):
            is_fine = snapshot.is_calm(pod) or pod['phase'] == 'Succeeded'
            asked.extend((log, pod['uid'], is_fine) for log in logs.of_pod(resource))
        yield pod


def group_pods(pods: Iterable[kube.Object]) -> list[kube.Object]:
    """One pod for all replicas in the same state."""
    groups: dict[str, kube.Object] = {}
    for pod in pods:
        pod_uids.add(pod['uid'])
        if not logs.is_asked(pod['namespace'], NAMESPACES):
            snapshot.hide_messages(container.get('end') for container in pod['containers'])
        states = [(item['state'], item['reason'], item['restarts'] > 0) for item in pod['containers']]
        keys = 'namespace owner labels phase ready reason claims gates deletedAt goneAt'.split()
        first = groups.setdefault(json.dumps([states, *map(pod.get, keys)], sort_keys=True), pod)
        if first is not pod:
            first['count'] += 1
            first['replicas'] += pod['replicas'][: MAX_REPLICAS - len(first['replicas'])]
    return sorted(groups.values(), key=lambda pod: (pod['phase'] == 'Succeeded', snapshot.is_calm(pod)))


def read_recording() -> tuple[kube.Object, list[kube.Object], list[kube.Object]]:
    """The history, the events and the logs. All are empty if this server has recorded nothing for the job."""
    try:
        lists = recorder.ask({}) if node.setting('RECORDER') else {}
    except (OSError, ValueError) as error:
        unread['history'], lists = str(error), {}
    if not lists:
        return {}, [], []
    since, past_events = lists.pop('since'), lists.pop('events', [])
    past_logs = [log for log in lists.pop('logs', []) if logs.is_asked(log['namespace'], NAMESPACES)]
    lists['pods'] = group_pods(lists.get('pods', []))
    ends = lists.get('ends', [])
    snapshot.hide_messages(end for end in ends if not logs.is_asked(end['namespace'], NAMESPACES))
    history = {name: snapshot.within(MAX_RECORDED_BYTES, items) for name, items in lists.items()}
    return {'since': since, **history}, past_events, past_logs


def merge_events(
    live: list[kube.Object], past: list[kube.Object], scenes: list[kube.Object]
) -> list[kube.Object]:
    """The newest come first. If there are too many, those of pods that are calm now are left out first."""
    pods = [pod for scene in scenes for pod in scene.get('pods', [])]
    claims = [claim for scene in scenes for claim in scene.get('claims', [])]
    waiting = {item['uid'] for item in pods + claims if item['phase'] in ('Pending', 'Lost')}
    calm = {pod['uid'] for pod in pods if snapshot.is_calm(pod)}
    replicas = pod_uids - {pod['uid'] for pod in pods}
    for event in past + live:
        event['uid'] = mirrors.get(event['uid'], event['uid'])
    merged = events.latest(event for event in past + live if event['uid'] not in replicas)
    chosen = sorted(events.choose(merged, waiting), key=lambda event: event['uid'] in calm)
    lost = {events.key(event) for event in chosen[MAX_OBJECTS:] if event['uid'] not in calm}
    kept = chosen[:MAX_OBJECTS] if lost.isdisjoint(map(events.key, live)) else limited('events', chosen)
    return sorted(kept, key=lambda event: -event['lastAt'])


def read_releases() -> list[kube.Object]:
    found = []
    chosen = releases.choose(list(each('releases', releases.PATH, pages.METADATA)))
    for secret in limited('releases', chosen, MAX_RELEASES):
        path = '/api/v1/namespaces/{namespace}/secrets/{name}'.format(**secret['metadata'])
        try:
            found.append(releases.reduce(pages.get(path, seconds_left)))
        except kube.KubeError as error:
            if error.reason != 'NotFound':
                unread['releases'] = str(error)
                found.append(releases.reduce(secret))
    return found


def read_statuses(chosen: list[kube.Object]) -> list[kube.Object]:
    warned = {snapshot.target(event) for event in chosen if event['isWarning']}
    try:
        found, faults = statuses.read(warned, seconds_left)
    except (kube.KubeError, *snapshot.ODD_SHAPE) as error:
        found, faults = [], [str(error)]
    if faults:
        unread['statuses'] = '; '.join(faults[:3]) + (f'; and {len(faults) - 3} more' if faults[3:] else '')
    return found


def read_drops(agent: str) -> list[kube.Object]:
    try:
        # Nothing waits for this request, and an exec is slow on busy cores.
        return traffic.read_drops(agent, seconds_left(most=16))
    except (kube.KubeError, ValueError) as error:
        unread['drops'] = str(error)
        return []


def choose_agents(pods: list[kube.Object]) -> list[str]:
    """Cilium's pods on the nodes of the user's pods. A policy drops a connection on the node of the pod that it selects."""
    used = {one['node'] for pod in pods if pod['namespace'] != 'kube-system' for one in pod['replicas']}
    cilium = [pod for pod in pods if pod['namespace'] == 'kube-system' and pod['owner']['name'] == 'cilium']
    agents = [one for pod in cilium if pod['ready'] for one in pod['replicas']]
    if len(used) > MAX_HUBBLE_NODES or not agents:
        unread['drops'] = (
            f'only {MAX_HUBBLE_NODES} nodes were asked' if agents else 'no pod of Cilium is ready'
        )
    return [one['name'] for one in sorted(agents, key=lambda one: one['node'] not in used)][:MAX_HUBBLE_NODES]


def order_logs(pods: list[kube.Object]) -> list[kube.Object]:
    listed = {pod['uid'] for pod in pods}

    def rank(log: kube.Object, uid: str, is_fine: bool) -> tuple[bool, ...]:
        # With *, RKE2's own pods must not use up the limit before the user's.
        namespace = log['namespace']
        return uid not in listed, is_fine, namespace not in NAMESPACES, namespace == 'kube-system'

    return [log for log, _, _ in sorted(asked, key=lambda entry: rank(*entry))]


def merge_logs(
    live: list[kube.Object], past: list[kube.Object], gone: list[kube.Object]
) -> list[kube.Object]:
    """A recorded log stands in for one that can't be read any more."""
    merged = {logs.key(log): log for log in live}
    replicas = {(pod['namespace'], replica['name']) for pod in gone for replica in pod['replicas'][1:]}
    needed = [log for log in past if logs.key(log) not in merged or 'fault' in merged[logs.key(log)]]
    needed.sort(key=lambda log: (log['namespace'], log['pod']) in replicas)
    merged.update((logs.key(log), log) for log in needed[:MAX_RECORDED_LOGS])
    return list(merged.values())


def pack(report: kube.Object) -> bytes:
    """Shortens the longest logs until the report fits. They get a third of the room, whatever else it has."""
    rest = len(gzip.compress(json.dumps({**report, 'logs': []}).encode(), 6))
    room = max(MAX_PACKED, rest + MAX_PACKED // 3)
    while True:
        packed = gzip.compress(json.dumps(report).encode(), 6)
        longest = max((len(log['text']) for log in report['logs']), default=0) // 2
        if len(packed) <= room or not longest:
            return packed
        for log in report['logs']:
            if len(log['text']) > longest:
                log.update(text=log['text'][-longest:], cut=True)


def main() -> None:
    try:
        pods = limited('pods', group_pods(read_pods()))
    except kube.KubeError as error:
        node.fail(f'the API server did not list the pods: {error}')
    has_traffic = bool(node.setting('TRAFFIC'))
    found: kube.Object = {'now': int(time.time()), 'pods': pods}
    wanted = order_logs(pods)
    # Searching for secrets takes about a second for each megabyte, and more text would not fit anyway.
    longest = MAX_PACKED * 10 // max(1, len(wanted[:MAX_LOGS]))
    with ThreadPoolExecutor(6) as pool, ThreadPoolExecutor(MAX_CONNECTIONS) as waiting:
        # Hubble forgets within minutes, so it is asked first.
        drops = waiting.map(read_drops, choose_agents(pods) if has_traffic else [])
        live_events = pool.submit(events.latest, map(snapshot.event, each('events', '/api/v1/events')))
        revisions = pool.submit(lambda: read_releases() if has_traffic else [])
        for source, items in zip(snapshot.SOURCES, pool.map(read_list, snapshot.SOURCES)):
            found[source.name] = limited(source.name, found.get(source.name, []) + items)
        services = [item for item in found['services'] if has_traffic and item['namespace'] != 'kube-system']
        connections = waiting.map(traffic.connect, traffic.targets(services, pods)[:MAX_CONNECTIONS])
        texts = pool.map(lambda log: logs.read(log, MAX_LINES, longest, seconds_left), wanted[:MAX_LOGS])
        # After the lists, so that what is deleted meanwhile is in one of the two.
        history, past_events, past_logs = read_recording()
        found['events'] = merge_events(live_events.result(), past_events, [found, history])
        cleaned = {
            'statuses': read_statuses(found['events']) if has_traffic else [],
            'logs': merge_logs(list(texts), past_logs, history.get('pods', [])),
            **({'history': history} if history else {}),
        }
        found.update(releases=revisions.result(), connections=list(connections))
        found['drops'] = [drop for of_node in drops for drop in of_node]
    found['unread'] = [{'what': what, 'message': message} for what, message in sorted(unread.items())]
    found['omittedLogs'] = len(wanted[MAX_LOGS:])
    Path(sys.argv[1]).write_bytes(pack({**redaction.clean(found), **cleaned}))


main()
