"""Answers with what this server acts on, whatever its cluster's tags and stored settings say by now."""

from __future__ import annotations

import json
import re
from pathlib import Path

from lib import node, pages


def read(path: Path) -> str:
    """The text of a file, or nothing if it can't be read."""
    try:
        return path.read_text('utf-8', 'replace')
    except OSError:
        return ''


def find_versions() -> list[str]:
    try:
        nodes = pages.items('/api/v1/nodes', 8)
    except OSError:
        return []
    return sorted({one['status']['nodeInfo']['kubeletVersion'] for one in nodes} - {''})


# As timer.sh decides: the file counts if it is valid, and otherwise the time in the script.
timer = read(node.OWN_DATA / 'expire.sh')
moved = re.match(r'([0-9]{1,12})$', read(node.OWN_DATA / 'expires-at'))
until = timer and (moved or re.search(r'then until=([0-9]{1,12});', timer))
backups = json.loads(read(node.OWN_DATA / 'backups/config.json') or '{}')
node.answer(
    {
        'expiresAt': int(until.group(1)) if until else None,
        'backupKeep': backups['keep'] if backups.get('everySeconds') else None,
        **({'versions': find_versions()} if node.setting('VERSIONS') else {}),
    }
)
