"""Lets this server's API server call its admission webhooks, conversion webhooks and aggregated APIs."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import Callable, List, NamedTuple

from lib import admission, backends, kube, pages, probes, web

SECONDS = 8
DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
NOISE = re.compile(r'Internal error occurred: |failed to call webhook: |(Get|Post) "[^"]*": ')

Requests = List[Callable[[], None]]


class Extension(NamedTuple):
    """`config` says where it is served. `webhook` is an admission webhook, and `paths` are read for the other kinds."""

    kind: str
    name: str
    config: kube.Object
    webhook: kube.Object
    paths: list[str]


def _find_apis() -> Iterator[Extension]:
    for api in pages.items('/apis/apiregistration.k8s.io/v1/apiservices', SECONDS):
        spec = api['spec']
        if spec.get('service'):
            yield Extension(
                'api',
                f'APIService {api["metadata"]["name"]}',
                spec,
                {},
                [f'/apis/{spec["group"]}/{spec["version"]}'],
            )


def _find_webhooks() -> Iterator[Extension]:
    for kind in 'ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration':
        for one in pages.items(f'/apis/admissionregistration.k8s.io/v1/{kind.lower()}s', SECONDS):
            for webhook in one.get('webhooks') or []:
                if webhook.get('failurePolicy') != 'Ignore' and webhook.get('rules'):
                    yield Extension(
                        'admission', f'{kind} {one["metadata"]["name"]}', webhook['clientConfig'], webhook, []
                    )


def _find_conversions() -> list[Extension]:
    """Each is named after its first CRD. Whole CRDs have megabytes, so managedFields choose them."""
    found: dict[str, Extension] = {}
    definitions = []
    with suppress(kube.KubeError):
        definitions = pages.items(DEFINITIONS, SECONDS, pages.METADATA)
    for metadata in (one['metadata'] for one in definitions):
        name, has_webhook = metadata['name'], '"f:webhook"' in json.dumps(metadata.get('managedFields'))
        spec = (
            pages.get(f'{DEFINITIONS}/{name}', SECONDS, missing_ok=True).get('spec') if has_webhook else None
        )
        if spec and spec['conversion']['strategy'] == 'Webhook':
            config = spec['conversion']['webhook']['clientConfig']
            new = Extension('conversion', f'the conversion webhook of {name}', config, {}, [])
            found.setdefault(json.dumps(config), new).paths.extend(
                f'/apis/{spec["group"]}/{one["name"]}/{spec["names"]["plural"]}?limit=5'
                for one in spec['versions']
                if one['served']
            )
    return list(found.values())


def _read(kind: str, path: str) -> None:
    response = web.fetch_api(path, SECONDS)
    # While a cache fills, the status is 429. If a conversion keeps it from filling, the message says so.
    is_busy = response.status == 429 and 'webhook' not in response.body
    # A CRD that is not established, or was just deleted.
    is_absent = response.status == 404 and kind == 'conversion'
    if response.status != 200 and not is_busy and not is_absent:
        raise response.error or OSError(
            response.json().get('message') or response.body.strip() or f'status {response.status}'
        )


def _first_error(requests: Requests) -> str:
    errors = (probes.fault_of(request, longest=1000) for request in requests)
    return NOISE.sub('', next(filter(None, errors), ''))[:350]


def _call(samples: kube.Object, namespaces: list[kube.Object], one: Extension) -> str:
    reads: Requests = [partial(_read, one.kind, path) for path in one.paths]
    return _first_error(admission.find_requests(one.webhook, samples, namespaces) if one.webhook else reads)


def _assign(found: list[Extension], errors: list[str]) -> list[str]:
    """A request passes several webhooks, so its error belongs to the one that the API server names."""
    assigned = [''] * len(found)
    for at, error in enumerate(errors):
        named = [
            place
            for place, one in enumerate(found)
            if error and f'webhook "{one.webhook.get("name")}"' in error
        ]
        owner = at if at in named or not named else named[0]
        assigned[owner] = assigned[owner] or error
    return assigned


def _describe(one: Extension, error: str) -> kube.Object:
    """Empty if nothing is wrong. Without objects, a conversion webhook is never called."""
    if not error and (one.kind == 'conversion' or admission.is_opt_in(one.webhook)):
        return {}
    backend = backends.inspect(one.config, with_certificate='x509' in error)
    service = '{namespace}/{name}'.format(**one.config['service']) if one.config.get('service') else ''
    found = {'kind': one.kind, 'name': one.name, 'service': service, 'error': error, **backend._asdict()}
    return found if error or backend.finding else {}


def try_all(samples: kube.Object) -> tuple[int, list[kube.Object]]:
    """How many there are, and those with which something is wrong, the failed ones first. Raises KubeError."""
    found = [*_find_apis(), *_find_webhooks(), *_find_conversions()]
    namespaces = list(pages.each('/api/v1/namespaces', SECONDS, pages.METADATA))
    # Conformance tests, which may be running, break their own webhooks on purpose.
    of_tests = {
        one['metadata']['name'] for one in namespaces if 'e2e-run' in one['metadata'].get('labels', {})
    }
    found = [one for one in found if (one.config.get('service') or {}).get('namespace') not in of_tests]
    usable = sorted(
        (
            one
            for one in namespaces
            if one['metadata']['name'] not in of_tests and 'deletionTimestamp' not in one['metadata']
        ),
        key=lambda one: one['metadata']['name'] != 'default',
    )
    with ThreadPoolExecutor(32) as pool:
        errors = _assign(found, list(pool.map(partial(_call, samples, usable), found)))
        wrong = sorted(filter(None, pool.map(_describe, found, errors)), key=lambda one: not one['error'])
    # The webhooks of one configuration usually share their fault.
    first: dict[tuple[str, str], kube.Object] = {}
    for one in wrong:
        first.setdefault((one['name'], one['service']), one)
    return len(found), list(first.values())
