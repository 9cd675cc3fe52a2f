"""Reads nodes, leases (twice) and Cilium's rollout, and asks Hubble's relay for flows. check-cluster.py calls `read_cluster`."""

from __future__ import annotations

import re
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from lib import kube, node, pages

SYSTEM = 'namespaces/kube-system'
NEW_RELAY_SECONDS = 3
PATHS = {
    'nodes': '/api/v1/nodes',
    'leases': '/apis/coordination.k8s.io/v1/leases',
    'daemonset': f'/apis/apps/v1/{SYSTEM}/daemonsets/cilium',
    'operator': f'/apis/apps/v1/{SYSTEM}/deployments/cilium-operator',
    'config': f'/api/v1/{SYSTEM}/configmaps/cilium-config',
    'pods': f'/api/v1/{SYSTEM}/pods?labelSelector=k8s-app%3Dcilium',
    'operators': f'/api/v1/{SYSTEM}/pods?labelSelector=io.cilium%2Fapp%3Doperator',
    'ingress-classes': '/apis/networking.k8s.io/v1/ingressclasses',
    'relays': f'/api/v1/{SYSTEM}/pods?labelSelector=k8s-app%3Dhubble-relay',
}


def fetch(path: str) -> kube.Object:
    try:
        return pages.get(path, 8, missing_ok=True)
    except kube.KubeError as error:
        node.fail(f'{path}: {error}')


def crictl(words: str) -> subprocess.CompletedProcess[str]:
    """crictl exec outlives SIGTERM while the relay hangs."""
    command = ['timeout', '-s', 'KILL', '8', 'crictl', *words.split()]
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, errors='replace')


def ask_relay(address: str) -> dict[str, str]:
    """Cilium's container on this server has the client. The chart's own setting for the relay is plain gRPC."""
    agents = crictl('ps --label io.kubernetes.container.name=cilium-agent --state Running --quiet')
    if not agents.stdout.strip():
        return {'error': agents.stderr or 'no cilium-agent container is running on the server that asks'}
    client = f'exec {agents.stdout.split()[0]} hubble'
    for flags in '', '--tls --tls-allow-insecure':
        status = crictl(f'{client} status --server {address}:4245 {flags} -o json')
        if not status.returncode:
            flow = crictl(f'{client} observe --server {address}:4245 {flags} --last 1 -o json')
            return {'status': status.stdout, 'flow': flow.stdout, 'error': flow.stderr}
    return {'error': status.stderr}


def await_relay(pod: kube.Object) -> dict[str, str]:
    """A new relay connects to the nodes within seconds. Another round of the checks would take longer, as it waits for the leases again."""
    deadline = time.monotonic() + (0 if kube.is_ready(pod) else NEW_RELAY_SECONDS)
    while True:
        # Nodes may not resolve the names of Services.
        answers = ask_relay(pod['status']['podIP'])
        is_complete = answers.get('flow') and '"unavailable_nodes"' not in answers['status']
        if is_complete or time.monotonic() > deadline:
            return answers
        time.sleep(0.5)


def system_leases(listed: kube.Object) -> dict[str, kube.Object]:
    leases = listed.get('items', [])
    return {one['metadata']['name']: one for one in leases if one['metadata']['namespace'] == 'kube-system'}


def may_yet_renew(first: kube.Object, again: kube.Object, waited: float) -> bool:
    """Leaders give up after two thirds of the lease duration (10 of 15 s), and may need several attempts."""
    then, now = first.get('spec', {}), again.get('spec', {})
    duration: int = then.get('leaseDurationSeconds', 0)
    is_watched = duration <= int(node.setting('LONGEST_LEASE'))
    return is_watched and then.get('renewTime') == now.get('renewTime') and waited < duration * 2 / 3


def find_disabled(nodes: list[kube.Object]) -> dict[str, list[str]]:
    """The nodes whose arguments turn a component off, by its lease. Another cloud provider replaces RKE2's."""
    patterns = {
        'kube-scheduler': '"--disable-scheduler"(?!,"false")',
        'kube-controller-manager': '"--disable-controller-manager"(?!,"false")',
        'rke2-cloud-controller-manager': '"--disable-cloud-controller"(?!,"false")|"--cloud-provider-name"',
    }
    arguments = {
        one['metadata']['name']: one['metadata'].get('annotations', {}).get('rke2.io/node-args', '')
        for one in nodes
    }
    return {
        lease: [
            name
            for name, text in arguments.items()
            if text.startswith('["server"') and re.search(pattern, text)
        ]
        for lease, pattern in patterns.items()
    }


def read_cluster() -> tuple[kube.Object, int, kube.Object, int, dict[str, str]]:
    """The objects of PATHS and their time, the leases again and their time, and the relay's answers. Times are in ms."""
    first_at = second_at = round(time.time() * 1000)
    fetched = {name: fetch(path) for name, path in PATHS.items()}
    first = again = system_leases(fetched['leases'])
    if node.setting('AT_ONCE'):
        return fetched, first_at, again, second_at, {}
    relays = [pod for pod in fetched['relays'].get('items', []) if pod['status'].get('podIP')]
    asked = ThreadPoolExecutor(1).map(await_relay, relays[:1])
    started, names = time.monotonic(), node.setting('LEASES').split()
    while any(
        may_yet_renew(first.get(one, {}), again.get(one, {}), time.monotonic() - started) for one in names
    ):
        time.sleep(0.4)
        second_at = round(time.time() * 1000)
        again = system_leases(fetch(f'/apis/coordination.k8s.io/v1/{SYSTEM}/leases'))
    return fetched, first_at, again, second_at, next(asked, {})
