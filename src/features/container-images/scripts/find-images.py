"""Answers with this node's platform, and with the state of each of the IMAGES. Without containerd there are no states."""

from __future__ import annotations

import json
import os

from lib import images, node


def state_of(image: images.Image, names: list[str]) -> str:
    if image.is_loaded_as(names):
        return 'loaded'
    return 'unnamed' if image.is_whole() else 'missing'


machine = os.uname().machine
platform = 'linux/' + {'x86_64': 'amd64', 'aarch64': 'arm64'}.get(machine, machine)
try:
    present = images.by_id()
    wanted = json.loads(node.setting('IMAGES'))
    states = [state_of(present.get(one['id'], images.ABSENT), one['names']) for one in wanted]
    node.answer({'platform': platform, 'states': states})
except images.ContainerdError as error:
    print(error)
    node.answer({'platform': platform, 'states': None})
