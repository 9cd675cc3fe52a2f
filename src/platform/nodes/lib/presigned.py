"""Downloads from S3 with a presigned URL. The URL is a secret, so no message contains its query."""

from __future__ import annotations

import os
import re
import time
from collections.abc import Callable
from http.client import HTTPException, HTTPResponse
from typing import TypeVar
from urllib import parse, request
from urllib.error import HTTPError

Result = TypeVar('Result')

ATTEMPTS = 6


def open_url(url: str) -> HTTPResponse:
    """The signature covers the host name, which therefore stays if this machine has another endpoint for S3."""
    parts = parse.urlsplit(url)
    endpoint = os.environ.get('AWS_ENDPOINT_URL_S3') or os.environ.get('AWS_ENDPOINT_URL')
    target = f'{endpoint.rstrip("/")}{parts.path}?{parts.query}' if endpoint else url
    # In EC2 a proxy is only for downloads from outside AWS, unless it is that of node-proxy.
    uses_proxy = os.environ.get('AWS_SSM_INSTANCE_ID', '').startswith('mi-') or 'HAS_NODE_PROXY' in os.environ
    opener = request.build_opener(request.ProxyHandler(None if uses_proxy else {}))
    response: HTTPResponse = opener.open(request.Request(target, headers={'Host': parts.netloc}), timeout=30)
    return response


def download(url: str, consume: Callable[[HTTPResponse], Result]) -> Result:
    """Passes the response to `consume`, and again after an outage or an OSError. Raises SystemExit with the reason."""
    for attempt in range(ATTEMPTS):
        time.sleep(0.5 * (2**attempt - 1))
        try:
            with open_url(url) as response:
                return consume(response)
        except HTTPError as error:
            fields = re.findall('<(?:Code|Message)>(.*?)</', error.read().decode(errors='replace'))
            reason = ': '.join(fields) or f'HTTP {error.code}'
            if error.code < 500 and error.code not in (408, 429):
                break
        except (OSError, HTTPException) as error:
            reason = str(error)
    raise SystemExit(f'could not download {url.partition("?")[0]}: {reason}')
