"""Answers with what this server knows of things that its cluster keeps in Parameter Store."""

import json
from contextlib import suppress
from pathlib import Path

from lib import node

sealed = ''
with suppress(OSError, ValueError, KeyError):
    sealed = json.loads((node.OWN_DATA / 'backups/config.json').read_text('utf-8'))['record']['sealed']
node.answer(
    {
        'hasPublished': (node.OWN_DATA / 'kubeconfig.sha256').exists(),
        'hasRegistries': Path('/etc/rancher/rke2/registries.yaml').exists(),
        # An answer has room for 24,000 characters.
        'sealed': sealed if len(sealed) < 23000 else '',
    }
)
