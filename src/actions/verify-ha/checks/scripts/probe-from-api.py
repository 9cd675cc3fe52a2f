"""Tries what this server's API server must call: kubelets, pods, aggregated APIs and webhooks."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial

from lib import admission, extensions, kube, names, node, pages, probes, services, web

HOME = f'/api/v1/namespaces/{node.setting("NAMESPACE")}'
PODS = f'{HOME}/pods'
PORT = int(node.setting('PORT'))
SECONDS = 2 * probes.SECONDS
# Later probes are left out, so that a thousand silent nodes neither take long nor overflow the answer.
MOST_FAILURES = 40
MOST_EXTENSIONS = 12
WEBSOCKET = {
    'Connection': 'Upgrade',
    'Upgrade': 'websocket',
    'Sec-WebSocket-Version': '13',
    'Sec-WebSocket-Key': 'A' * 22 + '==',
    'Sec-WebSocket-Protocol': 'v4.channel.k8s.io',
}

tried: set[str] = set()
failed: list[dict[str, object]] = []


def note(path: str, why: str, to: str, target: probes.Target) -> None:
    tried.add(path)
    if why:
        where = {'path': path, 'to': to, 'address': target[0], 'port': target[1]}
        failed.append({**where, 'protocol': 'TCP', 'why': why})


def refusal(response: web.Response) -> OSError:
    message = response.json().get('message') or response.body.strip() or f'status {response.status}'
    return OSError(re.sub(r'Get "[^"]*": ', '', message))


def call(path: str) -> None:
    response = web.fetch_api(path, SECONDS)
    # Admission may forbid the proxy.
    if response.status != 200 and not admission.is_denial(response):
        raise response.error or refusal(response)


def attach(pod: str) -> None:
    """Takes the way of exec and port-forward to containerd, but starts nothing. Admission may forbid it."""
    with closing(web.connect('127.0.0.1', 6443, web.ADMINISTRATOR, SECONDS)) as connection:
        connection.request('GET', f'{PODS}/{pod}/attach?container=pause&stdout=true', headers=WEBSOCKET)
        response = connection.getresponse()
        answer = web.Response(response.status, response.read(2000).decode(errors='replace'))
        if admission.is_failure(answer):
            raise refusal(answer)


def try_kubelet(pod: kube.Object) -> None:
    name = pod['metadata']['name']
    why = probes.fault_of(partial(call, f'{PODS}/{name}/log?container=pause'))
    why = why or probes.fault_of(partial(attach, name))
    note('kubelet', why, pod['spec']['nodeName'], (pod['status']['hostIP'], 10250))


def try_pod(pod: kube.Object) -> None:
    why = probes.fault_of(partial(call, f'{PODS}/{pod["metadata"]["name"]}:{PORT}/proxy/'))
    note('from-api', why, pod['spec']['nodeName'], (pod['status']['podIP'], PORT))


def has_endpoints() -> bool:
    """Whether the test's Service gets any. If pods can't reach it, this tells whose fault that is."""
    service = pages.get(f'{HOME}/services/test', 8, missing_ok=True)

    def find() -> None:
        if service and not services.ready_endpoints(service, PORT):
            raise OSError('no endpoints')

    # A failure of the API must not count as a lack of endpoints.
    return not probes.fault_of(find) or bool(services.ready_endpoints(service, PORT))


def all_probes() -> Iterator[Callable[[], None]]:
    answering = set(names.names_in(json.loads(node.setting('NODES'))))
    for pod in pages.items(f'{PODS}?labelSelector=env%3Dother', 8):
        if pod['spec']['nodeName'] in answering:
            yield partial(try_kubelet, pod)
            yield partial(try_pod, pod)


with ThreadPoolExecutor(32) as pool:
    endpoints = pool.submit(has_endpoints)
    asked = pool.submit(extensions.try_all, json.loads(node.setting('SAMPLES')))
    list(pool.map(lambda probe: len(failed) < MOST_FAILURES and probe(), all_probes()))
failed.sort(key=lambda one: [str(one[key]) for key in ('path', 'to')])
count, wrong = asked.result()
node.answer(
    {
        'tried': sorted(tried | {'extension'} if count else tried),
        'failed': failed[:MOST_FAILURES],
        'extensions': wrong[:MOST_EXTENSIONS],
        'isCutShort': len(failed) >= MOST_FAILURES or any(one['error'] for one in wrong[MOST_EXTENSIONS:]),
        'hasEndpoints': endpoints.result(),
        'end': True,
    }
)
