"""Says which of the directories PATHS, a JSON list, are missing or empty, by their places in that list."""

from __future__ import annotations

import json
from pathlib import Path

from lib import node

paths = [Path(path) for path in json.loads(node.setting('PATHS'))]
node.answer(
    {
        'missing': [at for at, path in enumerate(paths) if not path.exists()],
        'empty': [at for at, path in enumerate(paths) if path.is_dir() and not any(path.iterdir())],
    }
)
