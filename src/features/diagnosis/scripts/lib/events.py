"""Chooses the events that may explain a failure."""

from __future__ import annotations

from typing import Iterable

from lib import kube, snapshot

# These show that a warning is over, or what it led to.
PROGRESS = ('SuccessfulCreate', 'Scheduled', 'Started', 'Killing', 'Completed')
# These say what a claim or a pod waits for.
WAITING = ('FailedBinding', 'ExternalProvisioning', 'WaitForFirstConsumer', 'Pulling', 'Pulled')
REMOVAL = ('Preempted', 'TaintManagerEviction')


def is_trouble(event: kube.Object) -> bool:
    return bool(event['isWarning'] or event['reason'] in REMOVAL)


def may_matter(event: kube.Object) -> bool:
    # The kubelet repeats the reason of a failed pull as an event without details.
    is_echo = event['message'] in ('Error: ErrImagePull', 'Error: ImagePullBackOff')
    return not is_echo and (is_trouble(event) or event['reason'] in PROGRESS + WAITING)


def key(event: kube.Object) -> tuple[str, ...]:
    """Of the events with one key, only the last is kept."""
    return (*snapshot.target(event), event['uid'], event['reason'], event['message'].partition(' ')[0][:50])


def latest(events: Iterable[kube.Object]) -> list[kube.Object]:
    """The last event of each kind that may matter, the newest first."""
    last: dict[tuple[str, ...], kube.Object] = {}
    for event in filter(may_matter, events):
        last[key(event)] = max(event, last.get(key(event), event), key=lambda rival: rival['lastAt'])
    return sorted(last.values(), key=lambda event: -event['lastAt'])


def choose(events: list[kube.Object], waiting: set[str]) -> list[kube.Object]:
    """Those of objects that had trouble, and what the objects with the uids in `waiting` wait for."""
    troubled = {event['uid'] for event in events if is_trouble(event)}
    return [
        event
        for event in events
        if is_trouble(event) or event['uid'] in (waiting if event['reason'] in WAITING else troubled)
    ]
