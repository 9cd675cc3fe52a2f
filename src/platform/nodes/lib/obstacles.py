"""Finds what keeps an application from working, but shows in no pod's status."""

from __future__ import annotations

from typing import Callable, Iterator

from lib import kube, pages

OWNERS = {
    'ReplicaSet': '/apis/apps/v1/replicasets',
    'StatefulSet': '/apis/apps/v1/statefulsets',
    'DaemonSet': '/apis/apps/v1/daemonsets',
    'Job': '/apis/batch/v1/jobs',
    'ReplicationController': '/api/v1/replicationcontrollers',
}
FAILURES = ('FailedCreate', 'FailedScheduling')
SUCCESSES = ('SuccessfulCreate', 'Scheduled')
PRESSURES = ('DiskPressure', 'MemoryPressure', 'PIDPressure')


def time_of(event: kube.Object) -> str:
    """To the second, because the two APIs for events differ in precision."""
    repeated = (event.get('series') or {}).get('lastObservedTime')
    return str(repeated or event.get('lastTimestamp') or event.get('eventTime') or '')[:19]


def lacks_pods(kind: str, owner: kube.Object) -> bool:
    spec, status = owner['spec'], owner.get('status', {})
    if kind == 'DaemonSet':
        return bool(status.get('currentNumberScheduled', 0) < status.get('desiredNumberScheduled', 0))
    if kind == 'Job':
        ended = any(kube.condition(owner, end).get('status') == 'True' for end in ('Complete', 'Failed'))
        return not ended and status.get('active', 0) < spec.get('parallelism', 1)
    return bool(status.get('replicas', 0) < spec.get('replicas', 1))


def has_address(resource: kube.Object) -> bool:
    return bool(resource.get('status', {}).get('loadBalancer', {}).get('ingress'))


def obstacle(kind: str, metadata: kube.Object, state: str, message: str) -> kube.Object:
    names = {key: metadata.get(key, '') for key in ('namespace', 'name')}
    return {'kind': kind, **names, 'state': state, 'message': message}


class Search:
    """A list that can't be read is noted in `unread`, and the search goes on."""

    def __init__(self, seconds_left: Callable[[], int]) -> None:
        self.seconds_left = seconds_left
        self.unread: dict[str, str] = {}
        # The last event of each object, by its uid.
        self.failures: dict[str, kube.Object] = {}
        self.successes: dict[str, kube.Object] = {}
        self.others: dict[str, kube.Object] = {}

    def find(self, pod_uids: set[str]) -> list[kube.Object]:
        """The likeliest causes first. `pod_uids` are those of all pods that exist."""
        self.read_events()
        found = [*self.nodes(), *self.refusals(), *self.deleted_pods(pod_uids)]
        found += [*self.services(), *self.claims(), *self.ingresses()]
        return sorted(found, key=lambda one: {'earlier': 1, 'overcome': 2}.get(one['state'], 0))

    def each(self, path: str) -> Iterator[kube.Object]:
        try:
            yield from pages.items(path, self.seconds_left)
        except kube.KubeError as error:
            self.unread[path] = str(error)

    def read_events(self) -> None:
        for event in self.each('/api/v1/events'):
            target = event.get('involvedObject', {})
            if event.get('reason') in FAILURES:
                last = self.failures
            elif event.get('reason') in SUCCESSES:
                last = self.successes
            elif target.get('kind') in ('Service', 'PersistentVolumeClaim', 'Ingress'):
                last = self.others
            else:
                continue
            uid = target.get('uid', '')
            # Controllers repeat that they are waiting, which would hide the warning that says why.
            last[uid] = max(
                event, last.get(uid, {}), key=lambda one: (one.get('type') == 'Warning', time_of(one))
            )

    def failures_of(self, kind: str) -> dict[str, kube.Object]:
        """The newest first."""
        ordered = sorted(self.failures.items(), key=lambda pair: time_of(pair[1]), reverse=True)
        return {uid: event for uid, event in ordered if event['involvedObject'].get('kind') == kind}

    def nodes(self) -> Iterator[kube.Object]:
        for node in self.each('/api/v1/nodes'):
            pressures = [name for name in PRESSURES if kube.condition(node, name).get('status') == 'True']
            if not kube.is_ready(node):
                yield obstacle(
                    'Node', node['metadata'], 'NotReady', kube.condition(node, 'Ready').get('message', '')
                )
            elif pressures:
                yield obstacle('Node', node['metadata'], ', '.join(pressures), '')

    def refusals(self) -> Iterator[kube.Object]:
        """From events, which outlast an owner that Helm has deleted or rolled back."""
        for kind, path in OWNERS.items():
            failures = self.failures_of(kind)
            if not failures:
                continue
            lacking = {one['metadata']['uid'] for one in self.each(path) if lacks_pods(kind, one)}
            for uid, event in failures.items():
                failed, created = time_of(event), time_of(self.successes.get(uid, {}))
                state = 'overcome' if created >= failed else 'earlier'
                # A quota admits one replica and refuses the next within the same second.
                if uid in lacking and created <= failed:
                    state = 'refused'
                yield obstacle(kind, event['involvedObject'], state, event.get('message', ''))

    def deleted_pods(self, pod_uids: set[str]) -> list[kube.Object]:
        """Those that never found a node; one for all in a namespace that have the same reason."""
        found = [
            obstacle('Pod', event['involvedObject'], 'earlier', event.get('message', ''))
            for uid, event in self.failures_of('Pod').items()
            if uid not in pod_uids and uid not in self.successes
        ]
        # RKE2 replaces pods of its own while the first node is not ready yet.
        return list(
            {
                (one['namespace'], one['message']): one for one in found if one['namespace'] != 'kube-system'
            }.values()
        )

    def pending(self, kind: str, resource: kube.Object, class_name: str) -> kube.Object:
        event = self.others.get(resource['metadata']['uid'])
        message = f'{event.get("reason")}: {event.get("message", "")}' if event else ''
        state = resource.get('status', {}).get('phase', 'Pending')
        return {**obstacle(kind, resource['metadata'], state, message), 'className': class_name[:253]}

    def with_classes(self, found: list[kube.Object], path: str) -> list[kube.Object]:
        names = [one['metadata']['name'] for one in self.each(path)] if found else []
        if path in self.unread:
            return found
        # Its own class comes first, so that the limit can't make it look missing.
        return [{**one, 'classes': sorted(names, key=one['className'].__ne__)[:20]} for one in found]

    def services(self) -> list[kube.Object]:
        return [
            self.pending('Service', one, one['spec'].get('loadBalancerClass', ''))
            for one in self.each('/api/v1/services')
            if one['spec'].get('type') == 'LoadBalancer' and not has_address(one)
        ]

    def claims(self) -> list[kube.Object]:
        found = [
            self.pending('PersistentVolumeClaim', one, one['spec'].get('storageClassName', ''))
            for one in self.each('/api/v1/persistentvolumeclaims')
            if one.get('status', {}).get('phase') != 'Bound'
        ]
        return self.with_classes(found, '/apis/storage.k8s.io/v1/storageclasses')

    def ingresses(self) -> list[kube.Object]:
        found = []
        for one in self.each('/apis/networking.k8s.io/v1/ingresses'):
            annotated = one['metadata'].get('annotations', {}).get('kubernetes.io/ingress.class', '')
            if not has_address(one):
                found.append(self.pending('Ingress', one, one['spec'].get('ingressClassName', annotated)))
        return self.with_classes(found, '/apis/networking.k8s.io/v1/ingressclasses')
