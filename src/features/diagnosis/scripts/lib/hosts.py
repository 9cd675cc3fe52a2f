"""Finds the hosts that a command, a variable or a file of configuration names."""

from __future__ import annotations

import re
from typing import Iterator, NamedTuple

from lib import kube

# In postgres://postgres:password@db, neither the scheme nor the user is a host.
WORD = re.compile(r'(?<![\w.-])([\w.-]+)(?![\w.-]|://|(?::[^\s/,]{0,200})?@)(?::(\d{2,5})(?![\w.]))?')
IN_URL = re.compile(r'://(?:[^\s/]*@)?(?=[\w.-]+(?:[:/?\s"\';,]|$))')
AFTER_KEY = re.compile(
    r'(?:(?:(?<!v)host(?:name)?|addr(?:ess)?)["\']? ?[=:>] *'
    r'|(?:\b(?:nc|ncat|nslookup|getent hosts)(?: +-\w+(?: +\d+)?)*| (?-i:-h)| --host)[ =]+)["\']?(?=[\w.-]+(?![\w./$(-]))',
    re.IGNORECASE,
)
# These often come before something else, as in `minio server data`.
AFTER_HINT = re.compile(
    r'@|(host(name)?|addr(ess)?|server|service|endpoint|broker|ur[il])s?["\']?[ =:>]+["\'[]*', re.IGNORECASE
)
# The kubelet sets such a variable for each Service.
VARIABLE = re.compile('_service_host$', re.IGNORECASE)


class Host(NamedTuple):
    """`place` is `certain`, `likely` if it takes a Service of that name to be sure, or `port` if only a port follows."""

    name: str
    port: int
    place: str


def find(text: str) -> Iterator[Host]:
    certain = {found.end() for pattern in (IN_URL, AFTER_KEY) for found in pattern.finditer(text)}
    likely = {found.end() for found in AFTER_HINT.finditer(text)}
    for word in WORD.finditer(text):
        name, port, at = word[1], int(word[2] or 0), word.start()
        if VARIABLE.search(name):
            yield Host(VARIABLE.sub('', name).replace('_', '-'), 0, 'likely')
        elif at in certain:
            yield Host(name, port, 'certain')
        elif at in likely or '.' in name.rstrip('.'):
            yield Host(name, 0 if text[at - 1 : at] == '/' else port, 'likely')
        elif port and text[at - 1 : at] != '/':
            yield Host(name, port, 'port')


def texts_of(container: kube.Object) -> Iterator[tuple[str, str]]:
    """Its command, without a name, and each variable with its name, as NAME=VALUE."""
    yield '', ' '.join(container.get('command', []) + container.get('args', []))
    for entry in container.get('env', []):
        yield entry['name'], f'{entry["name"]}={entry.get("value", "")}'
