"""Tries what this server's API server must call: kubelets, pods, aggregated APIs and webhooks."""

from __future__ import annotations

import base64
import json
import re
import socket
import ssl
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from functools import partial
from urllib.parse import urlencode, urlsplit

from lib import kube, names, node, pages, probes, services, web

HOME = f'/api/v1/namespaces/{node.setting("NAMESPACE")}'
PODS = f'{HOME}/pods'
PORT = int(node.setting('PORT'))
SECONDS = 2 * probes.SECONDS
# Later probes are left out, so that a thousand silent nodes neither take long nor overflow the answer.
MOST_FAILURES = 40
STARTING_SECONDS = 300
# OpenSSL's X509_V_FLAG_PARTIAL_CHAIN. Go trusts any certificate of a bundle, not only a root.
PARTIAL_CHAIN = 0x80000
WEBSOCKET = {
    'Connection': 'Upgrade',
    'Upgrade': 'websocket',
    'Sec-WebSocket-Version': '13',
    'Sec-WebSocket-Key': 'A' * 22 + '==',
    'Sec-WebSocket-Protocol': 'v4.channel.k8s.io',
}

tried: set[str] = set()
failed: list[dict[str, object]] = []
down: list[str] = []


def note(path: str, why: str, to: str = '', target: probes.Target = ('', 0), name: str = '') -> None:
    tried.add(path)
    if why:
        where = {'path': path, 'to': to, 'address': target[0], 'port': target[1]}
        failed.append({**where, 'protocol': 'TCP', 'why': why, 'name': name})


def refusal(response: web.Response) -> OSError:
    message = response.json().get('message') or response.body.strip() or f'status {response.status}'
    return OSError(re.sub(r'Get "[^"]*": ', '', message))


def call(path: str) -> None:
    response = web.fetch_api(path, SECONDS)
    if response.status != 200:
        raise response.error or refusal(response)


def attach(pod: str) -> None:
    """Takes the way of exec and port-forward to containerd, but starts nothing. Admission may forbid it."""
    with closing(web.connect('127.0.0.1', 6443, web.ADMINISTRATOR, SECONDS)) as connection:
        connection.request('GET', f'{PODS}/{pod}/attach?container=pause&stdout=true', headers=WEBSOCKET)
        response = connection.getresponse()
        if response.status >= 500:
            raise refusal(web.Response(response.status, response.read(2000).decode(errors='replace')))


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


def shake_hands(target: probes.Target, host: str, bundle: str) -> None:
    """Sends no request. Of TLS errors only a bad certificate counts, as the server may require the API server's own."""
    with socket.create_connection(target, probes.SECONDS) as connection:
        if not bundle:
            return
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.verify_flags |= PARTIAL_CHAIN
        context.load_verify_locations(cadata=base64.b64decode(bundle).decode('ascii', 'ignore'))
        try:
            context.wrap_socket(connection, server_hostname=host).close()
        except ssl.SSLError as error:
            if error.reason == 'CERTIFICATE_VERIFY_FAILED':
                raise


def note_unserved(name: str, reference: kube.Object, service: kube.Object) -> None:
    """Pods that are there but not ready are a workload's trouble, and no broken path."""
    title = f'its Service {reference["namespace"]}/{reference["name"]}'
    selector = ','.join(map('='.join, service.get('spec', {}).get('selector', {}).items()))
    path = f'/api/v1/namespaces/{reference["namespace"]}/pods?{urlencode({"labelSelector": selector})}'
    pods = pages.items(path, 8) if selector else []
    recently = time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime(time.time() - STARTING_SECONDS))
    # RKE2's ingress controller has no pod if every node has a taint.
    if not pods and not (service and reference['name'].startswith('rke2-ingress-')):
        note('extension', f'{title} {"has no pods" if service else "does not exist"}', name=name)
    elif any(map(kube.is_ready, pods)):
        note('extension', f'{title} has no endpoint for port {reference.get("port", 443)}', name=name)
    elif all(pod['metadata']['creationTimestamp'] < recently for pod in pods):
        down.append(f'{name}: {title} has no ready pod')


def try_extension(name: str, config: kube.Object, path: str = '') -> None:
    """`config` has `service` or `url`, and `caBundle`. RKE2's API servers call endpoints, not Services."""
    reference, bundle = config.get('service'), config.get('caBundle', '')
    if not reference:
        url = urlsplit(config['url'])
        # The API server may reach a name through a proxy that this script lacks.
        if url.hostname and re.fullmatch(r'[\d.]+', url.hostname):
            target = url.hostname, url.port or 443
            note(
                'extension',
                probes.fault_of(partial(shake_hands, target, target[0], bundle)),
                '',
                target,
                name,
            )
        return
    service = pages.get(
        f'/api/v1/namespaces/{reference["namespace"]}/services/{reference["name"]}', 8, missing_ok=True
    )
    if service.get('spec', {}).get('type') == 'ExternalName':
        return
    endpoints = services.ready_endpoints(service, reference.get('port', 443)) if service else []
    if not endpoints:
        return note_unserved(name, reference, service)
    host = f'{reference["name"]}.{reference["namespace"]}.svc'
    for one in endpoints[:10]:
        why = probes.fault_of(partial(shake_hands, one[:2], host, bundle))
        note('extension', why, one.node, one[:2], name)
        if why:
            return
    if path:
        note('extension', probes.fault_of(partial(call, path)), endpoints[0].node, name=name)


def is_required(webhook: kube.Object) -> bool:
    """Whether ordinary requests fail without it. One for which objects must opt in may never be called."""
    selectors = [webhook.get(key) or {} for key in ('namespaceSelector', 'objectSelector')]
    operators = {term['operator'] for one in selectors for term in one.get('matchExpressions', [])}
    is_opt_in = any(one.get('matchLabels') for one in selectors) or operators & {'In', 'Exists'}
    is_narrow = is_opt_in or webhook.get('matchConditions') or not webhook.get('rules')
    return webhook.get('failurePolicy') != 'Ignore' and not is_narrow


def try_list(name: str, path: str) -> None:
    """Without objects, the API server never calls a conversion webhook."""
    note('extension', probes.fault_of(partial(call, f'{path}?limit=1')), name=name)


def find_conversions() -> Iterator[tuple[str, str]]:
    """Each CRD with a webhook, and the path of each version. Whole CRDs have megabytes, so managedFields choose them."""
    path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
    definitions = []
    with suppress(kube.KubeError):
        definitions = pages.items(path, 2 * SECONDS, pages.METADATA)
    for one in definitions:
        name = one['metadata']['name']
        has_webhook = '"f:webhook"' in json.dumps(one['metadata'].get('managedFields'))
        spec = pages.get(f'{path}/{name}', 8, missing_ok=True).get('spec', {}) if has_webhook else {}
        for version in spec.get('versions', []):
            if version['served'] and spec['conversion']['strategy'] == 'Webhook':
                yield name, f'/apis/{spec["group"]}/{version["name"]}/{spec["names"]["plural"]}'


def all_probes() -> Iterator[Callable[[], None]]:
    for api in pages.items('/apis/apiregistration.k8s.io/v1/apiservices', 8):
        spec = api['spec']
        if spec.get('service'):
            path = f'/apis/{spec["group"]}/{spec["version"]}'
            yield partial(try_extension, f'APIService {api["metadata"]["name"]}', spec, path)
    for kind in 'ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration':
        for one in pages.items(f'/apis/admissionregistration.k8s.io/v1/{kind.lower()}s', 8):
            for webhook in filter(is_required, one.get('webhooks') or []):
                yield partial(try_extension, f'{kind} {one["metadata"]["name"]}', webhook['clientConfig'])
    answering = set(names.names_in(json.loads(node.setting('NODES'))))
    for pod in pages.items(f'{PODS}?labelSelector=env%3Dother', 8):
        if pod['spec']['nodeName'] in answering:
            yield partial(try_kubelet, pod)
            yield partial(try_pod, pod)
    for name, path in find_conversions():
        yield partial(try_list, f'the conversion webhook of {name}', path)


with ThreadPoolExecutor(32) as pool:
    endpoints = pool.submit(has_endpoints)
    list(pool.map(lambda probe: len(failed) < MOST_FAILURES and probe(), all_probes()))
failed.sort(key=lambda one: [str(one[key]) for key in ('path', 'to', 'name')])
node.answer(
    {
        'tried': sorted(tried),
        'failed': failed[:MOST_FAILURES],
        'down': sorted(set(down))[:5],
        'hasEndpoints': endpoints.result(),
        'end': True,
    }
)
