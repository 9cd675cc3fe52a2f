"""Gives the Nodes in NAMES the labels and taints in WANTED, and takes away those that only FORMER has. Others stay."""

from __future__ import annotations

import json
import os

from lib import kube, node


def parse_taint(text: str) -> dict[str, str]:
    pair, _, effect = text.rpartition(':')
    key, _, value = pair.partition('=')
    return {'key': key, 'value': value, 'effect': effect}


def identity(taint: dict[str, str]) -> tuple[str, str]:
    return taint['key'], taint['effect']


def patch_for(found: kube.Object, wanted: kube.Object, former: kube.Object) -> kube.Object:
    labels: dict[str, str | None] = {label.partition('=')[0]: None for label in former['labels']}
    labels.update(label.partition('=')[::2] for label in wanted['labels'])
    ours = {identity(parse_taint(text)) for text in former['taints'] + wanted['taints']}
    if not ours:
        return {'metadata': {'labels': labels}}
    others = [taint for taint in found['spec'].get('taints', []) if identity(taint) not in ours]
    taints = {identity(taint): taint for taint in map(parse_taint, wanted['taints'])}
    # The patch replaces the whole list, so it must fail if Kubernetes has added a taint meanwhile.
    metadata = {'labels': labels, 'resourceVersion': found['metadata']['resourceVersion']}
    return {'metadata': metadata, 'spec': {'taints': others + list(taints.values())}}


def main() -> None:
    wanted, former = json.loads(os.environ['WANTED']), json.loads(os.environ['FORMER'])
    try:
        for name in os.environ['NAMES'].split():
            found = json.loads(kube.kubectl('get', 'node', name, '-ojson'))
            kube.kubectl(
                'patch', 'node', name, '--type=merge', '-p', json.dumps(patch_for(found, wanted, former))
            )
    except kube.KubeError as error:
        node.answer({'missing': str(error)[:300]})
    else:
        node.answer({'missing': ''})


main()
