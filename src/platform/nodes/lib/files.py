"""Files of JSON that survive an interruption."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any


def read_json(path: str | Path) -> Any:
    with open(path, encoding='utf-8') as file:
        return json.load(file)


def write_json(path: str | Path, value: object) -> None:
    """Readers see the old content or the new one, whenever this is interrupted."""
    part = f'{path}.{os.getpid()}.part'
    with open(part, 'w') as file:
        json.dump(value, file, indent=1, sort_keys=True)
        file.flush()
        os.fsync(file.fileno())
    os.replace(part, path)
