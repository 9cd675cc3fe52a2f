"""Takes the secrets that the setting SECRETS describes out of users' text, and bounds its length."""

from __future__ import annotations

import json
import re
from typing import Any

from lib import node

# PodSecurity names each rule with its containers in one message.
MAX_TEXT = 2000
MAX_ITEMS = 1000
SECRETS = [
    re.compile(pattern, re.ASCII if cased else re.ASCII | re.IGNORECASE)
    for pattern, cased in json.loads(node.setting('SECRETS'))
]
# How the API quotes what it refuses: as a diff, as an excerpt, as JSON or a struct of Go, and as a map.
QUOTES = (r'\n@@ .*', r'\.\.\.\|(.*\|\.\.\.|.*)', r'\{(.*\}|.*)', r'\bmap\[(?!string\])(.*\]|.*)')
# Operators repeat such refusals in their conditions and events.
REFUSAL = re.compile(r'cannot patch|bigger context|Invalid value: "?([\w.]*\{|map\[)')


def redact(text: str) -> str:
    """Needs a whole file or its last lines: a secret can't be recognized by its second half."""
    for secret in SECRETS:
        text = secret.sub(lambda match: ''.join(match.groups()) + '***', text)
    return text


def without_objects(message: str) -> str:
    """Without the objects and patches that it quotes, which may have a Secret's data or a pod's variables."""
    for quote in QUOTES:
        message = re.sub(quote, '(omitted)', message, flags=re.DOTALL)
    if 'Secret' in message:
        return re.sub(r'(Invalid value: )"(?:[^"\\]|\\.)*"', r'\1(omitted)', message)
    return message


def _shorten(text: str, most: int) -> str:
    """A long text loses its middle, because the cause comes last."""
    return f'{text[: most // 2]} ... {text[-most // 2 :]}' if len(text) > most else text


def clean(value: Any, key: str = '') -> Any:
    """Within the limits of the snapshot's schema, with each message on one line and without secrets."""
    if isinstance(value, list):
        return [clean(item) for item in value[:MAX_ITEMS]]
    if isinstance(value, dict):
        return {name[:MAX_TEXT]: clean(item, name) for name, item in value.items() if item is not None}
    if not isinstance(value, str):
        return value
    if value and key in ('message', 'reason', 'phase'):
        text = without_objects(value) if REFUSAL.search(value) else value
        value = ' '.join(redact(_shorten(text, MAX_TEXT * 10)).split())
    return _shorten(value, MAX_TEXT)
