"""Keeps what the changes of objects would erase, in bounded memory. Not for several threads at once."""

from __future__ import annotations

import json
import re
import time
import zlib
from collections import OrderedDict
from typing import Any, Callable, Tuple

from lib import events, kube, logs, redaction, snapshot

Key = Tuple[Any, ...]

# About what Python needs for an entry and its key.
ENTRY_BYTES = 700
MAX_LOGS_AT_ONCE = 60
DELETED = ('namespaces', 'pods', 'owners', 'services', 'ingresses', 'claims', 'policies', 'releases')
# Checks break and delete their own pods on purpose.
OWN_NAMESPACE = re.compile('rke2-action-(conformance|connectivity-test|cis|policies|test-).*')


def unpack(packed: bytes) -> Any:
    return json.loads(zlib.decompress(packed))


class Store:
    """Forgets the oldest values first. Failures have up to three quarters of its bytes to themselves."""

    def __init__(self, most: int) -> None:
        self._most = most
        self._parts: list[OrderedDict[Key, bytes]] = [OrderedDict(), OrderedDict()]
        self._sizes = [0, 0]

    def get(self, key: Key) -> Any:
        return next((unpack(part[key]) for part in self._parts if key in part), None)

    def delete(self, key: Key) -> None:
        for index, part in enumerate(self._parts):
            if key in part:
                self._sizes[index] -= len(part.pop(key)) + ENTRY_BYTES

    def put(self, key: Key, value: object, is_failure: bool = False) -> None:
        self.delete(key)
        packed = self._parts[is_failure][key] = zlib.compress(json.dumps(value).encode(), 1)
        self._sizes[is_failure] += len(packed) + ENTRY_BYTES
        while sum(self._sizes) > self._most:
            self.delete(next(iter(self._parts[self._sizes[True] > 3 * self._sizes[False]])))

    def entries(self) -> list[tuple[Key, bytes]]:
        """Failures first, and the newest first."""
        return [entry for part in self._parts for entry in part.items()][::-1]


def _failures(release: kube.Object) -> set[str]:
    hooks = {hook['name'] for hook in release.get('hooks', []) if hook['phase'] == 'Failed'}
    return hooks | ({''} if release.get('status') == 'failed' else set())


def _has_failed(name: str, item: kube.Object) -> bool:
    if name == 'pods':
        return item['phase'] != 'Succeeded' and not snapshot.is_calm(item)
    if name == 'releases':
        return bool(_failures(item) or item['status'].startswith('pending'))
    if name == 'owners':
        return not item['isComplete'] and item.get('rollout', {}).get('available', -1) < item['wanted']
    return name == 'claims' and item['phase'] != 'Bound'


class History:
    """`request_log` gets each log that should be read now, and whether it is that of a failure."""

    def __init__(self, request_log: Callable[[kube.Object, bool], None]) -> None:
        self.since = int(time.time())
        self.logs_of: set[str] = set()
        self.kept = {name: Store(200000) for name in (*DELETED, 'ends')}
        self.kept.update(pods=Store(400000), events=Store(1000000), logs=Store(500000))
        self._request_log = request_log
        # By kind, namespace and uid: the last state of what exists, and when the deletion of others began.
        self._live = Store(5000000)
        self._gone = Store(2000000)

    def keys_of(self, kind: str) -> set[Key]:
        return {key for key, _ in self._live.entries() if key[0] == kind}

    def note_event(self, event: kube.Object) -> None:
        key = (event['kind'], event['namespace'], event['uid'])
        # Probes fail while a pod stops, and a namespace that is being deleted refuses new pods.
        is_aftermath = event['isWarning'] and event['lastAt'] > (self._gone.get(key) or event['lastAt'])
        is_ours = OWN_NAMESPACE.fullmatch(event['namespace'])
        if is_aftermath or is_ours or event['lastAt'] < self.since or not events.may_matter(event):
            return
        event, store = redaction.clean(event), self.kept['events']
        if event['lastAt'] >= (store.get(events.key(event)) or event)['lastAt']:
            store.put(events.key(event), event, events.is_trouble(event))
        # Without a grace period, its log is gone as soon as a pod is deleted.
        if event['reason'] == 'Unhealthy':
            self._request_logs([key])

    def note_log(self, log: kube.Object, is_failure: bool) -> None:
        store, current = self.kept['logs'], logs.key({**log, 'previous': False})
        if log['text']:
            # A restart turns the current log into the previous one.
            if (store.get(current) or {}).get('text') == log['text']:
                store.delete(current)
            store.put(logs.key(log), log, is_failure)

    def note_object(self, source: snapshot.Source, resource: kube.Object, is_deleted: bool) -> Key:
        metadata = resource['metadata']
        key = (source.kind, metadata.get('namespace') or metadata['name'], metadata['uid'])
        if self._gone.get(key) or OWN_NAMESPACE.fullmatch(key[1]):
            return key
        before, item = self._live.get(key), source.reduce(resource)
        is_asked = logs.is_asked(key[1], self.logs_of)
        deadline = snapshot.seconds(metadata.get('deletionTimestamp'))
        is_leaving = is_deleted or deadline or item.get('status') in ('uninstalling', 'uninstalled')
        if not (is_leaving and before):
            state = {'list': source.name, 'item': item}
            if source.kind == 'Pod':
                item['deletedAt'] = 0
                if not is_asked:
                    snapshot.hide_messages(container['end'] for container in item['containers'])
                state['logs'] = logs.of_pod(resource)
                state['ends'] = (
                    [] if is_leaving else self._note_ends(resource, before['ends'] if before else [])
                )
            state['item'] = item = redaction.clean(item)
            self._live.put(key, state, source.name == 'releases' or _has_failed(source.name, item))
        if is_leaving:
            began = deadline and deadline - (metadata.get('deletionGracePeriodSeconds') or 0)
            self.note_deletion(key, began or (0 if is_deleted else item['changedAt']))
        elif (
            _failures(item) - _failures(before['item'] if before else {}) and item['changedAt'] >= self.since
        ):
            self._request_logs(self._keys_in(key[1]))
        return key

    def note_deletion(self, key: Key, began: int = 0) -> None:
        state, began = self._live.get(key), began or int(time.time())
        if not state:
            return
        name, item = state['list'], state['item']
        has_failed = _has_failed(name, item)
        if began >= self.since and (key[0] != 'ReplicaSet' or item['lacksPods']):
            self.kept[name].put(key, {**item, 'goneAt': began}, has_failed)
            # `helm install --atomic` uninstalls a release without storing that it has failed.
            if has_failed:
                self._request_logs(self._keys_in(key[1]) if name == 'releases' else [key])
        self._live.delete(key)
        self._gone.put(key, began)
        # Its pods go first, after which their owners would look broken. Releases ask for the pods' logs.
        if name == 'namespaces':
            for member in sorted(self._keys_in(key[1]), key=lambda member: member[0] == 'Pod'):
                self.note_deletion(member, began)

    def _keys_in(self, namespace: str) -> list[Key]:
        return [key for key, _ in self._live.entries() if key[1] == namespace and key[0] != 'Namespace']

    def _request_logs(self, keys: list[Key]) -> None:
        pods = [key for key in keys if key[0] == 'Pod' and logs.is_asked(key[1], self.logs_of)]
        for state in filter(None, map(self._live.get, pods[:MAX_LOGS_AT_ONCE])):
            for log in state['logs']:
                self._request_log(log, _has_failed('pods', state['item']))

    def _note_ends(self, pod: kube.Object, known: list[str]) -> list[str]:
        """Returns marks of the ends that the pod shows now, which are `known` at its next change."""
        metadata, marks = pod['metadata'], []
        # The kubelet stops the sidecars of a pod that has done its work.
        if pod.get('status', {}).get('phase') == 'Succeeded':
            return known
        for status in kube.container_statuses(pod):
            names = {'namespace': metadata['namespace'], 'pod': metadata['name'], 'container': status['name']}
            for field in ('lastState', 'state'):
                end, previous = snapshot.end(status.get(field, {}).get('terminated')), field == 'lastState'
                if not end or end['at'] < self.since or not (end['exitCode'] or previous):
                    continue
                marks.append(f'{status["name"]} {field} {end["at"]}')
                if marks[-1] in known:
                    continue
                if logs.is_asked(names['namespace'], self.logs_of):
                    self._request_log({**names, 'previous': previous}, True)
                else:
                    snapshot.hide_messages([end])
                key = (metadata['uid'], status['name'], end['at'])
                self.kept['ends'].put(key, redaction.clean({**names, **end}), end['exitCode'] != 0)
        return marks
