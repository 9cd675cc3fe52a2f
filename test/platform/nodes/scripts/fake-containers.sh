# shellcheck shell=bash
# Processes that look like containers in /proc. They end with the script, which then writes the names of the others to $FAKE/survivors.
declare -A CONTAINERS

# start_process NAME COMMAND_LINE [ON_SIGTERM]
start_process() {
  cp /bin/bash "$FAKE/$1"
  mkfifo "$FAKE/$1.idle"
  # shellcheck disable=SC2016 # The process expands it.
  local idle='trap "$1" TERM; exec 4<>"$0.idle"; : >"$0.up"; while :; do read -r -t 0.1 -u 4; done'
  (exec -a "$2" "$FAKE/$1" -c "$idle" "$FAKE/$1" "${3-exit}") </dev/null >/dev/null 2>&1 3>&- &
  CONTAINERS[$1]=$!
  until [ -e "$FAKE/$1.up" ]; do command sleep 0.01; done
}

# start_container ROOT CGROUP NAME COMMAND_LINE [ON_SIGTERM]: ROOT is its containerd's, and CGROUP has %s for its ID.
start_container() {
  local id
  id=$(sha256sum <<<"$3" | cut -c 1-64)
  start_process "${@:3}"
  mkdir -p "$1/io.containerd.grpc.v1.cri/containers/$id" /var/log/containers
  touch "/var/log/containers/$3-1_kube-system_$3-$id.log"
  echo "0::${2/'%s'/$id}" >"$FAKE/$3.cgroup"
  mount --bind "$FAKE/$3.cgroup" "/proc/${CONTAINERS[$3]}/cgroup"
}

ours() { start_container "$RKE2_DATA/agent/containerd" /kubepods/burstable/pod1/%s "$@"; }

# As for a frozen process, the call succeeds and nothing happens.
kill() { [ "${*: -1}" = "${CONTAINERS[${UNKILLABLE:-none}]:-}" ] || builtin kill "$@"; }

note_survivors() {
  local name
  for name in "${!CONTAINERS[@]}"; do
    if grep -qs . "/proc/${CONTAINERS[$name]}/cmdline"; then echo "$name"; fi
  done | sort >"$FAKE/survivors"
  builtin kill -KILL "${CONTAINERS[@]}" 2>/dev/null || true
}
trap 'on_exit; note_survivors' EXIT
