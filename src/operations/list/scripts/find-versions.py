"""Answers with the versions of RKE2 that the Nodes of the cluster run, each once. Changes nothing."""

from __future__ import annotations

from lib import kube, node

versions = {one['status']['nodeInfo']['kubeletVersion'] for one in kube.items('/api/v1/nodes', seconds=10)}
node.answer({'versions': sorted(versions - {''}), 'end': True})
