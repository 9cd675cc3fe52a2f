"""Runs a script of `node-setup` until it has succeeded once. The caller repeats this while the answer is `running`."""

from __future__ import annotations

import fcntl
import os
import re
from pathlib import Path
from typing import Any

from lib import command, files, node

HOME = node.OWN_DATA / 'node-setup'
PROGRESS = HOME / 'progress.json'
# Its time tells a config.yaml that a script wrote from one that the machine had before.
BEGUN = HOME / 'begun'
CONFIG = Path(node.setting('CONFIG_FILE'))
# The lists that the cluster's own config.yaml may have too.
LISTS = rb'node-label|node-taint|tls-san|disable|[a-z-]+-(?:arg|extra-env|extra-mount)'
# A reboot deletes it.
BEFORE_REBOOT = Path('/dev/shm/rke2-action-reboot')
# The SSM agent reboots the machine after this exit code, and then runs the same command again.
REBOOT = 194


def is_configured() -> bool:
    """Whether write-config.sh has prepared the start of RKE2 here, or on the machine that this one is a copy of."""
    text = CONFIG.read_text(errors='replace') if CONFIG.exists() else ''
    return all(re.search(f'^{key}: ', text, re.MULTILINE) for key in ('node-name', 'node-ip', 'token'))


def drop_in_of(request: Any) -> Path:
    """RKE2 reads config.yaml.d in alphabetical order, so the user's own files there still win."""
    return Path(f'{CONFIG}.d') / ('01-group-setup.yaml' if request.get('isOfGroup') else '00-node-setup.yaml')


def keep_config(drop_in: Path) -> None:
    """Moves a script's config.yaml out of the way of ours. With a plus sign, a list adds to ours instead of replacing it."""
    if not CONFIG.exists() or CONFIG.lstat().st_ctime < BEGUN.stat().st_mtime:
        return
    drop_in.parent.mkdir(exist_ok=True)
    key = rb"""(?m)^(["']?(?:%b))(["']?[ \t]*:)""" % LISTS
    drop_in.write_bytes(re.sub(key, rb'\1+\2', CONFIG.read_bytes()))
    CONFIG.unlink()


def own_variables() -> dict[str, str]:
    """NODES has a line for each node: `instance-id name role group`."""
    lines = [line.split(' ') for line in node.setting('NODES').split('\n')]
    _, name, role, group = next(line for line in lines if line[0] == node.setting('AWS_SSM_INSTANCE_ID'))
    return {'NODE_NAME': name, 'NODE_ROLE': role, 'NODE_GROUP': group, 'DEBIAN_FRONTEND': 'noninteractive'}


def directory_of(progress: Any) -> Path:
    return HOME / f'{progress["firstRun"]}-{progress["reboots"]}'


def has_failed(progress: Any, request: Any) -> bool:
    """Whether the script of an earlier run has ended in a way that needs a new start."""
    result = command.run(directory_of(progress), {**request, 'waitSeconds': 0}, variables_of(progress))
    return bool(result) and state_after(result, progress, request) == 'failed'


def variables_of(progress: Any) -> dict[str, str]:
    return {**own_variables(), 'NODE_REBOOTS': str(progress['reboots'])}


def state_after(result: Any, progress: Any, request: Any) -> str:
    code = result['code'] if result['ending'] == 'exited' else None
    if code == REBOOT and progress['reboots'] < request['maxReboots']:
        return 'rebooting'
    return 'done' if code == 0 else 'failed'


def resume(request: Any) -> Any:
    """Continues the script of an interrupted run. Only a new run repeats a script that has failed."""
    progress = files.read_json(PROGRESS) if PROGRESS.exists() else None
    if progress and progress['hash'] != request['hash']:
        command.stop(directory_of(progress))
        progress = None
    if not progress or (progress['run'] != request['id'] and has_failed(progress, request)):
        progress = {'hash': request['hash'], 'firstRun': request['id'], 'reboots': 0, 'rebooting': False}
        # The settings of a script that was corrected must not outlive it.
        if drop_in_of(request).exists():
            drop_in_of(request).unlink()
    if progress['rebooting'] and not BEFORE_REBOOT.exists():
        progress.update(reboots=progress['reboots'] + 1, rebooting=False)
    progress['run'] = request['id']
    files.write_json(PROGRESS, progress)
    return progress


def set_up(request: Any) -> dict[str, object]:
    done = HOME / f'{request["hash"]}.done'
    if done.exists():
        return {'state': 'done-before'}
    if is_configured():
        return {'state': 'too-late'}
    if not BEGUN.exists():
        BEGUN.touch()
    progress = resume(request)
    if progress['rebooting']:
        raise SystemExit(REBOOT)
    result = command.run(directory_of(progress), request, variables_of(progress))
    if not result:
        return {'state': 'running'}
    output = result.get('stdout', '') + result.get('stderr', '')
    print(output)
    state = state_after(result, progress, request)
    if state == 'rebooting':
        BEFORE_REBOOT.touch()
        files.write_json(PROGRESS, {**progress, 'rebooting': True})
    else:
        keep_config(drop_in_of(request))
    if state == 'done':
        files.write_json(done, {})
    if state != 'failed':
        return {'state': state}
    tail = '\n'.join(output.rstrip().split('\n')[-30:])[-3000:]
    return {'state': state, 'ending': result['ending'], 'code': result['code'], 'tail': tail}


os.makedirs(HOME, exist_ok=True)
with open(HOME / 'lock', 'w') as lock:
    fcntl.flock(lock, fcntl.LOCK_EX)
    node.answer(set_up(command.read_request()))
