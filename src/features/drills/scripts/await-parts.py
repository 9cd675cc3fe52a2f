"""Waits up to WITHIN seconds until each owner in PARTS has as many ready pods as it says."""

from __future__ import annotations

import json
from collections import Counter
from contextlib import suppress

from lib import kube, node, pages, wait

PARTS: dict[str, int] = json.loads(node.setting('PARTS'))


def find_missing() -> list[str]:
    ready: Counter[str] = Counter()
    with suppress(kube.KubeError):
        ready.update(
            '{kind} {0}/{name}'.format(namespace, **kube.owner_of(pod))
            for namespace in {owner.split()[1].split('/')[0] for owner in PARTS}
            for pod in pages.items(f'/api/v1/namespaces/{namespace}/pods', 5)
            if kube.is_ready(pod) and 'deletionTimestamp' not in pod['metadata']
        )
    return [owner for owner, count in PARTS.items() if ready[owner] < count]


missing = wait.poll(find_missing, lambda found: not found, 2)
node.answer({'missing': missing[:5]})
