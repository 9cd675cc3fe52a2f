"""Creates what is missing of the test pods and their objects, and waits until the pods run or can't. Runs on a server."""

from __future__ import annotations

import copy
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Tuple

from lib import admission, images, kube, names, namespaces, node, pages, pulls, web

NAME = node.setting('NAMESPACE')
HOME = f'{namespaces.ALL}/{NAME}'
OBJECTS = json.loads(node.setting('OBJECTS'))
NODES = names.names_in(json.loads(node.setting('NODES')))
WITHIN = int(node.setting('WITHIN'))
# Every node gets each endpoint of a Service, so their number must not grow with the cluster.
BACKENDS = 3
ISOLATED = ('production-1', 'production-2')

# `running` with the address, or a state of test-pods-script.ts with the reason.
State = Tuple[str, str]


def pod_name(node_name: str) -> str:
    return f'on-{node_name}'


def create(path: str, body: kube.Object) -> State | None:
    """None if the object exists afterwards."""
    refusal = admission.create(path, body)
    return refusal and ('refused' if refusal.is_denied else 'not-created', refusal.why)


def create_service() -> kube.Object:
    """Without a NodePort if the user's rules allow none."""
    service = OBJECTS['service']
    fault = create(f'{HOME}/services', {**service, 'spec': {**service['spec'], 'type': 'NodePort'}})
    if fault:
        fault = create(f'{HOME}/services', service) or ('refused', fault[1])
    spec = pages.get(f'{HOME}/services/test', 8, missing_ok=True).get('spec', {})
    state, why = fault or ('', '')
    port = spec.get('ports', [{}])[0].get('nodePort', 0)
    return {
        'address': spec.get('clusterIP', ''),
        'nodePort': port,
        'why': why,
        'isBroken': state == 'not-created',
    }


def create_pod(name: str, on: str, labels: dict[str, str]) -> State | None:
    pod = copy.deepcopy(OBJECTS['pod'])
    pod['metadata']['name'], pod['spec']['nodeName'] = name, on
    pod['metadata']['labels'].update(labels)
    pod['spec']['containers'][0]['image'] = images.pause()
    return create(f'{HOME}/pods', pod)


def state_of(pod: kube.Object, warning: str) -> State:
    """`starting` and `failing` may still change."""
    status = pod.get('status', {})
    containers = kube.container_statuses(pod)
    states = [state for one in containers for state in one.get('state', {}).values()]
    said = [': '.join(filter(None, [one.get('reason'), one.get('message')])) for one in [status, *states]]
    why = next((one for one in said if one and one != 'Completed'), '')
    if status.get('phase') == 'Running' and status.get('podIP'):
        return 'running', status['podIP']
    if why.startswith('OutOf'):
        return 'full', why
    # The sandbox runs by then, so the node is fine: admission has changed the pod.
    if why.startswith((*pulls.UNPULLED, 'NodeAffinity')):
        return 'refused', why
    if status.get('phase') in ('Failed', 'Succeeded'):
        return 'failed', why or 'its container has ended'
    if warning or not containers:
        return 'failing', warning or 'the kubelet has not taken up the pod'
    return 'starting', f'still {why or "pending"} after {WITHIN} s'


def await_pods(wanted: list[str]) -> dict[str, State]:
    started = time.monotonic()
    while True:
        waited = time.monotonic() - started
        # The kubelet tries a failed sandbox again after about 12 s.
        is_late = waited >= WITHIN / 3
        events = pages.items(f'{HOME}/events', 8) if is_late else []
        warnings = {
            one['involvedObject'].get('uid'): one.get('message', '')
            for one in events
            if one.get('type') == 'Warning'
        }
        found = {
            pod['metadata']['name']: state_of(pod, warnings.get(pod['metadata']['uid'], ''))
            for pod in pages.items(f'{HOME}/pods', 8)
        }
        states = {name: found.get(name, ('failed', 'the pod was deleted')) for name in wanted}
        kinds = {kind for kind, _ in states.values()}
        if waited >= WITHIN or not ('starting' in kinds or ('failing' in kinds and not is_late)):
            return states
        time.sleep(0.2 + len(wanted) / 300)


def start_pods(wanted: dict[str, tuple[str, dict[str, str]]]) -> dict[str, State]:
    """`wanted` has the node and the labels of each pod, by its name."""
    absent = dict(wanted)
    for pod in pages.items(f'{HOME}/pods', 8):
        name, has_ended = (
            pod['metadata']['name'],
            pod.get('status', {}).get('phase') in ('Failed', 'Succeeded'),
        )
        if has_ended or name not in wanted or pod['spec']['nodeName'] != wanted[name][0]:
            web.send_api('DELETE', f'{HOME}/pods/{name}', {})
        else:
            del absent[name]
    with ThreadPoolExecutor(16) as pool:
        faults = dict(zip(absent, pool.map(lambda name: create_pod(name, *wanted[name]), absent)))
    states = await_pods([name for name in wanted if not faults.get(name)])
    return {name: faults.get(name) or states[name] for name in wanted}


def start_all() -> tuple[dict[str, State], kube.Object]:
    nodes = pages.items('/api/v1/nodes', 8)
    ready = {one['metadata']['name'] for one in nodes if kube.is_ready(one)}
    usable = {pod_name(name): name for name in NODES if name in ready}
    if node.setting('ON_ONE_NODE'):
        usable = dict(list(usable.items())[-1:])
    fault = create(namespaces.ALL, OBJECTS['namespace']) or create(
        f'{HOME}/serviceaccounts', OBJECTS['account']
    )
    if fault:
        return dict.fromkeys([*usable, *ISOLATED], fault), {}
    create(f'/apis/networking.k8s.io/v1/namespaces/{NAME}/networkpolicies', OBJECTS['allowAll'])
    service = create_service()
    wanted = {
        pod: (name, {'env': 'other', 'backend': str(at < BACKENDS).lower()})
        for at, (pod, name) in enumerate(usable.items())
    }
    states: dict[str, State] = {}
    policies = f'/apis/cilium.io/v2/namespaces/{NAME}/ciliumnetworkpolicies'
    denies_port = 'denial' in OBJECTS and not create(policies, OBJECTS['denial'])
    if 'isolation' in OBJECTS and usable:
        fault = create(policies, OBJECTS['isolation'])
        if fault:
            states = dict.fromkeys(ISOLATED, fault)
        else:
            wanted.update(dict.fromkeys(ISOLATED, (list(usable.values())[-1], {'env': 'production'})))
    states.update(start_pods(wanted))
    backends = [name for pod, name in list(usable.items())[:BACKENDS] if states[pod][0] == 'running']
    beside = wanted[ISOLATED[0]][0] if ISOLATED[0] in wanted else ''
    return states, {
        'service': {**service, 'backends': backends},
        'isolatedOn': beside,
        'deniesPort': denies_port,
    }


def delete_abandoned() -> None:
    """Of runs whose server was lost too. Their pods have ended by now."""
    oldest = time.gmtime(time.time() - OBJECTS['pod']['spec']['activeDeadlineSeconds'])
    for one in pages.items(f'{namespaces.ALL}?labelSelector=app.kubernetes.io/managed-by%3Drke2-action', 8):
        name, created = one['metadata']['name'], one['metadata']['creationTimestamp']
        is_other = name != NAME and re.fullmatch('rke2-action-test-[0-9a-f]{8}', name)
        if is_other and created < time.strftime('%Y-%m-%dT%H:%M:%SZ', oldest):
            namespaces.delete(name)


def to_answer(state: State) -> State:
    """Without ids, so that nodes with the same fault form a group."""
    kind, why = state
    why = re.sub(r'rpc error: code = \w+ desc = | ?"?[0-9a-f]{64}"?', '', why)
    why = why if len(why) <= 350 else f'{why[:100]} ... {why[-245:]}'
    return 'failed' if kind in ('starting', 'failing') else kind, why


def main() -> None:
    namespaces.delete_later(NAME, int(node.setting('LIFETIME')))
    delete_abandoned()
    states, more = start_all()
    away = 'away', 'the node is not Ready'
    own = [to_answer(states.get(pod_name(name), away)) for name in NODES]
    groups: dict[State, list[str]] = {}
    for name, state in zip(NODES, own):
        if state[0] != 'running':
            key = state if state in groups or len(groups) < 10 else (state[0], 'another reason')
            groups.setdefault(key, []).append(name)
    node.answer(
        {
            'addresses': [text if kind == 'running' else '' for kind, text in own],
            'missing': [
                {'state': kind, 'why': why, 'nodes': names.ranges(some)}
                for (kind, why), some in groups.items()
            ],
            'isolated': [to_answer(states.get(name, away)) for name in ISOLATED],
            **more,
            'end': True,
        }
    )


main()
