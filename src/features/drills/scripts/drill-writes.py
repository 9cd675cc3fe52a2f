# Summarizes the log of drill-requests.py, as `summarize`.
import json, os, time

since, now = int(os.environ['SINCE']), round(time.time() * 1000)
try:
    with open(os.environ['DIR'] + '/requests') as file:
        entries = [(int(line[0]), *line[1:]) for line in map(str.split, file)]
except OSError:
    entries = []

def accepted(kind):
    return [at for at, *words in entries if words[:2] == [kind, 'ok']]

def summary(kind):
    """The longest gap is the one between two accepted requests, or since the last one, as they may still be failing."""
    times = accepted(kind)
    ends = times[1:] + ([now] if os.environ['RUNNING'] else [])
    return {
        'accepted': sum(at >= since for at in times),
        'refused': sum(at >= since and words[:2] == [kind, 'no'] for at, *words in entries),
        'longestGapMs': max([end - start for start, end in zip(times, ends) if end >= since], default=0),
    }

def elections():
    """How long each took: from the last write that the old leader accepted until this server knew the new one."""
    changes = [(at, words[1]) for at, *words in entries if words[0] == 'leader']
    for (before, old), (at, leader) in zip(changes, changes[1:]):
        if leader == '-' or at < since:
            continue
        # A leader may accept a write before it is noticed.
        lost = before if old == '-' else at - 500
        yield at - max([time for time in accepted('write') if time <= lost], default=lost)

writes = summary('write')
print(json.dumps({
    'running': bool(os.environ['RUNNING']), **writes,
    'sinceLastMs': now - max(accepted('write'), default=now), 'now': now,
    'reads': summary('read'), 'balancer': summary('balancer'), 'electionMs': max(elections(), default=None),
    'leases': [{'name': words[1], 'idleMs': int(words[2])} for at, *words in entries if words[0] == 'lease' and at >= since][-9:],
    'end': True,
}, separators=(',', ':')))
