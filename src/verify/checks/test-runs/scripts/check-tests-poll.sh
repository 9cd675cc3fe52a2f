# shellcheck shell=bash disable=SC2154 # as_admin and server come from check-tests-run.sh
# Waits for the end of the tests, for at most WITHIN seconds, and reports their progress. After their end it reports the summary of the log,
# and deletes the run, unless KEEP is set because its files are still needed.
: "${WITHIN:?}" "${KEEP=}" "${PATTERNS:?}"

dir=$(mktemp -d)
trap 'on_exit; rm -rf "$dir"' EXIT
pod=/api/v1/namespaces/$NAMESPACE/pods/$POD

# A missing pod is an empty file.
read_pod() {
  local code
  code=$(api GET "$pod" "$dir/pod")
  case $code in
    200) ;;
    404) : >"$dir/pod" ;;
    *) fail "the pod: HTTP $code $(head -c 200 "$dir/pod")" ;;
  esac
}
# Another container may keep the pod alive, but none ends before the tests.
ENDED='"phase": *"(Succeeded|Failed)"|"terminated": *\{'
ended() { grep -Eq "$ENDED" "$dir/pod"; }

# Watches the pod, to notice its end at once without polling.
await_end() {
  local watch="/api/v1/namespaces/$NAMESPACE/pods?watch=true&fieldSelector=metadata.name%3D$POD"
  exec 4< <(exec "${as_admin[@]}" -N -m "$WITHIN" "$server$watch")
  local watcher=$!
  grep -Eqm 1 "$ENDED" <&4 || true
  kill "$watcher" 2>/dev/null || true
  exec 4<&-
}

read_pod
if ! ended && ((WITHIN)); then
  await_end
  read_pod
fi
# If the log can't be read there is no summary, and a run that has ended counts as failed.
code=$(api GET "$pod/log?container=$POD" "$dir/log")
[[ $code == 200 ]] || : >"$dir/log"
# read_log exists if the tests' log is not made of lines.
if declare -F read_log >/dev/null && read_log "$dir/log" >"$dir/lines"; then mv "$dir/lines" "$dir/log"; fi
cleaned=false
if [[ ! $KEEP ]] && ended && delete_run; then cleaned=true; fi

CLEANED="$cleaned" DIR="$dir" python3 -IS - <<'PYTHON' >&3
import json, os, re

def read(name):
    with open(os.path.join(os.environ['DIR'], name), encoding='utf8', errors='replace') as file:
        return file.read()

pod = json.loads(read('pod')) if read('pod').strip() else {}
status = pod.get('status', {})
containers = status.get('containerStatuses', [])
states = [c.get('state', {}) for c in containers]
waiting = [s['waiting'] for s in states if 'waiting' in s]
name = os.environ['POD']
tests = next((c['state']['terminated'] for c in containers
              if c.get('name', name) == name and 'terminated' in c.get('state', {})), None)
ended = ['exit code %s %s' % (tests['exitCode'], tests.get('reason', ''))] if tests and tests.get('exitCode') else []
scheduled = [c for c in status.get('conditions', []) if c['type'] == 'PodScheduled' and c['status'] == 'False']
reason = ['%s %s' % (c.get('reason', ''), c.get('message', '')) for c in scheduled] or [w.get('reason', '') for w in waiting] or ended
reason = reason or [status.get('reason', '') or status.get('message', '')]
phase = status.get('phase', 'Pending') if pod else 'Missing'
if phase in ('Pending', 'Running') and tests:
    phase = 'Failed' if ended else 'Succeeded'

patterns = json.loads(os.environ['PATTERNS'])
log = re.sub(r'\x1b\[[0-9;]*m', '', read('log'))
lines = [line.strip() for line in log.splitlines()]
summary = [l for l in lines if re.search(patterns['summary'], l)]
failures = list(dict.fromkeys(l for l in lines if re.search(patterns['failure'], l)))[:80]
last = summary + failures if summary else [l for l in lines if l][-6:]
# The end of such a message has the cause.
last = [l[:200] for l in last] if phase in ('Succeeded', 'Failed') else [w['message'][-400:] for w in waiting if w.get('message')]
total = re.search(patterns['total'], log)
run = re.split(patterns['next'], log[total.end():])[1:] if total else []
print(json.dumps({
    'phase': phase, 'reason': reason[0].strip()[:300], 'node': pod.get('spec', {}).get('nodeName', ''), 'lines': last,
    'total': int(total.group(1)) if total else 0, 'done': len(run), 'failed': sum(1 for one in run if re.search(patterns['failed'], one)),
    'continued': os.environ.get('CONTINUED') == 'true', 'cleaned': os.environ['CLEANED'] == 'true', 'end': True,
}, separators=(',', ':')))
PYTHON
