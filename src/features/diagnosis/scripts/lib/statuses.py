"""Reads what the objects of all kinds say about themselves. A custom resource can have any shape.

As kstatus (kubernetes-sigs/cli-utils) does, it looks at deletion, observedGeneration and conditions.
"""

from __future__ import annotations

import re
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Iterator, NamedTuple

from lib import kube, pages, redaction, snapshot

DISCOVERY = ','.join(
    f'application/json;g=apidiscovery.k8s.io;v={version};as=APIGroupDiscoveryList'
    for version in ('v2', 'v2beta1')
)
DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
SKIPPED = re.compile(
    r'(events|endpoints|componentstatuses)\.|(events\.events|leases\.coordination|endpointslices\.discovery'
    r'|.*\.metrics)\.k8s\.io|cilium(endpoints|endpointslices|identities|nodes)\.cilium\.io'
)
# The snapshot has lists of their own for these.
LISTED = ('Node', 'Pod', *snapshot.OWNERS)
# These two only decide what is left out first.
NEGATIVE = re.compile(
    'Fail|Error|Degraded|Stalled|Conflict|Invalid|Dangling|Terminating|Reconciling|^(Un|No)'
)
SETTLED = re.compile('|active|available|bound|completed?|deployed|healthy|ready|running|succeeded', re.I)
MAX_CONDITIONS = 20
MAX_ALIKE = 25
MAX_ORDINARY = 100
MAX_OBJECTS = 600
MAX_BYTES = 500000
THREADS = 16


class Kind(NamedTuple):
    name: str
    # As a CRD is named.
    resource: str
    path: str
    has_status: bool


class Entry(NamedTuple):
    status: kube.Object
    has_warning: bool
    is_ordinary: bool
    # How many objects of its kind were in the same state before it.
    repeats: int


def _field(value: Any, path: str) -> Any:
    for key in path.split('.'):
        value = value.get(key) if isinstance(value, dict) else None
    return value


def _first_text(status: Any, paths: str) -> str:
    values = (_field(status, path) for path in paths.split())
    return next((value for value in values if value and isinstance(value, str)), '')


def _find_conditions(value: Any, depth: int = 4) -> Iterator[kube.Object]:
    if isinstance(value, dict):
        own = value.get('conditions')
        if isinstance(own, dict):
            own = [{'type': name, **item} for name, item in own.items() if isinstance(item, dict)]
        if isinstance(own, list):
            yield from (item for item in own if isinstance(item, dict))
        value = [item for key, item in value.items() if key != 'conditions']
    if isinstance(value, list) and depth:
        for item in value:
            yield from _find_conditions(item, depth - 1)


def _is_ordinary(condition: kube.Object) -> bool:
    return bool(condition['status'] == ('False' if NEGATIVE.search(condition['type']) else 'True'))


def _reduce(kind: Kind, is_custom: bool, resource: kube.Object) -> kube.Object:
    metadata, status = resource['metadata'], resource.get('status')
    found = list(_find_conditions(status))
    conditions = list({str(condition): condition for condition in map(snapshot.condition, found)}.values())
    if len(conditions) > MAX_CONDITIONS:
        conditions = sorted(reversed(conditions), key=_is_ordinary)[:MAX_CONDITIONS]
    generations = [_field(part, 'observedGeneration') for part in (status, *found)]
    observed = [number for number in generations if number and isinstance(number, int)]
    is_behind = bool(observed) and max(observed) < metadata.get('generation', 0)
    texts = 'message error error.message errorMessage failureMessage health.message reason failureReason'
    return {
        **snapshot.named(resource),
        'kind': kind.name,
        'isCustom': is_custom,
        'ownerUid': (metadata.get('ownerReferences') or [{}])[0].get('uid', ''),
        'createdAt': snapshot.seconds(metadata.get('creationTimestamp')),
        'deletedAt': snapshot.seconds(metadata.get('deletionTimestamp')),
        'finalizers': (metadata.get('finalizers') or [])[:MAX_CONDITIONS],
        'conditions': conditions,
        'phase': _first_text(status, 'phase state health.status health status')
        or _first_text(resource, 'status'),
        'message': _first_text(status, texts),
        'isUnobserved': is_behind or (is_custom and kind.has_status and not status),
    }


def _discover(limit: pages.Limit, faults: list[str]) -> list[Kind]:
    """Groups take turns, so that the many kinds of one whose webhook hangs don't occupy all threads."""
    found: dict[str, tuple[int, Kind]] = {}
    groups = [group for root in ('/api', '/apis') for group in pages.get(root, limit, DISCOVERY)['items']]
    for group in groups:
        name = group['metadata'].get('name', '')
        # The preferred version comes first.
        for version in group.get('versions') or []:
            root = f'/apis/{name}/{version["version"]}' if name else '/api/v1'
            if version.get('freshness') == 'Stale':
                if not SKIPPED.fullmatch(f'.{name}'):
                    faults.append(f'{name}: its API does not answer')
                continue
            for turn, served in enumerate(version.get('resources') or []):
                plural, kind = served['resource'], _first_text(served, 'responseKind.kind')
                resource = f'{plural}.{name}'
                has_status = any(part['subresource'] == 'status' for part in served.get('subresources') or [])
                if 'list' in (served.get('verbs') or []) and not SKIPPED.fullmatch(resource):
                    found.setdefault(resource, (turn, Kind(kind, resource, f'{root}/{plural}', has_status)))
    return [kind for _, kind in sorted(found.values())]


def _select(statuses: Iterator[kube.Object], warned: set[tuple[str, ...]]) -> Iterator[Entry]:
    """Of many objects in the same state it keeps a few, so that the one that differs always has room."""
    seen: Counter[str] = Counter()
    for status in statuses:
        marks = [bool(status[key]) for key in ('deletedAt', 'isUnobserved', 'message')]
        conditions, phase = status['conditions'], status['phase']
        has_warning = snapshot.target(status) in warned
        state = str(
            [marks, phase, sorted((item['type'], item['status'], item['reason']) for item in conditions)]
        )
        if has_warning or ((conditions or phase or any(marks)) and seen[state] < MAX_ALIKE):
            is_ordinary = not any(marks) and all(map(_is_ordinary, conditions)) and SETTLED.fullmatch(phase)
            yield Entry(status, has_warning, bool(is_ordinary), repeats=seen[state])
            seen[state] += 1


def _rank(entry: Entry) -> tuple[bool, bool, int, float]:
    """Objects with warnings come first, then unusual ones, then the first in each state, then the newest."""
    return not entry.has_warning, entry.is_ordinary, entry.repeats, -entry.status['createdAt']


def _keep_most_notable(entries: list[Entry], faults: list[str]) -> list[kube.Object]:
    """As many statuses as fit the limits. Leaving out a mere repeat of a state is no fault."""
    ranked = sorted(entries, key=_rank)
    notable = [entry for entry in ranked if entry.has_warning or not entry.is_ordinary]
    chosen = ranked[: min(MAX_OBJECTS, len(notable) + MAX_ORDINARY)]
    kept = snapshot.within(MAX_BYTES, (redaction.clean(entry.status) for entry in chosen))
    if any(entry.has_warning or not entry.repeats for entry in notable[len(kept) :]):
        faults.append(f'only {len(kept)} of {len(notable)} were read')
    return kept


def read(warned: set[tuple[str, ...]], limit: pages.Limit) -> tuple[list[kube.Object], list[str]]:
    """The statuses, and why some are missing. Raises KubeError if the kinds can't be listed."""
    faults: list[str] = []
    kinds = _discover(limit, faults)
    served = {kind.resource for kind in kinds}
    deletions = {
        definition['metadata']['name']: definition['metadata'].get('deletionTimestamp')
        for definition in pages.each(DEFINITIONS, limit, pages.METADATA)
    }

    def fetch(kind: Kind) -> Iterator[kube.Object]:
        if kind.path == DEFINITIONS:
            # Their schemas have megabytes, and one whose kind is served is established.
            return (
                pages.get(f'{DEFINITIONS}/{name}', limit)
                for name, deletion in deletions.items()
                if deletion
                or (kind.name, '', name) in warned
                or not (name in served or SKIPPED.fullmatch(name))
            )
        if kind.resource in deletions or (kind.has_status and kind.name not in LISTED):
            return pages.each(kind.path, limit)
        return (
            {'metadata': resource['metadata']}
            for resource in pages.each(kind.path, limit, pages.METADATA)
            if kind.name not in LISTED or resource['metadata'].get('deletionTimestamp')
        )

    def read_kind(kind: Kind) -> list[Entry]:
        entries: list[Entry] = []
        try:
            entries += _select(
                (_reduce(kind, kind.resource in deletions, item) for item in fetch(kind)), warned
            )
        except (kube.KubeError, *snapshot.ODD_SHAPE) as error:
            if getattr(error, 'reason', '') != 'NotFound':
                faults.append(f'{kind.resource.rstrip(".")}: {error}')
        return entries

    with ThreadPoolExecutor(THREADS) as pool:
        found = [entry for entries in pool.map(read_kind, kinds) for entry in entries]
    kept = _keep_most_notable(found, faults)
    return kept, sorted(faults)
