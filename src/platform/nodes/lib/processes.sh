# Finds processes of RKE2, and ends them. Only /proc shows that one has ended: `kill` succeeds for a process that is frozen or waits for a disk.

# living PIDS: prints those that still run. A process keeps its files and ports until its last thread has exited.
living() {
  local pid
  for pid in $1; do
    if grep -qs '^State:.[^ZX]' /proc/"$pid"/task/*/status; then printf '%s ' "$pid"; fi
  done
}

# on_node PIDS: prints those in the node's own network namespace, where RKE2 and its static pods run.
on_node() {
  local pid
  for pid in $1; do
    if [ "/proc/$pid/ns/net" -ef /proc/self/ns/net ]; then printf '%s ' "$pid"; fi
  done
}

# rke2_pids PROGRAM: the processes of etcd, kube-apiserver, kubelet or containerd. Others may run the same programs, but not with RKE2's files.
rke2_pids() { on_node "$(pgrep -f "^([^ ]*/)?$1 .*$RKE2_DATA/" || true)"; }

# send_signal SIGNAL PIDS
send_signal() {
  local pid
  for pid in $(living "$2"); do kill "-$1" "$pid" 2>/dev/null || true; done
}

# await_end PIDS SECONDS: fails if one of them still runs after that time.
await_end() {
  local deadline=$((SECONDS + $2))
  while [ "$(living "$1")" ]; do
    ((SECONDS < deadline)) || return 1
    sleep 0.1
  done
}

# terminate PIDS SECONDS: sends SIGTERM, and after that time SIGKILL.
terminate() {
  send_signal TERM "$1"
  await_end "$1" "$2" || send_signal KILL "$1"
}

# The kubelet names the link to a container's log POD_NAMESPACE_CONTAINER-ID.log, and the container's cgroup has that ID.
describe_process() {
  local id log pod namespace container
  id=$(grep -Eos '[0-9a-f]{64}' "/proc/$1/cgroup" | sed -n 1p) || true
  log=$(compgen -G "/var/log/containers/*-${id:-none}.log") || true
  IFS=_ read -r pod namespace container <<<"${log##*/}"
  printf '%s (pid %s%s)' "$(cat "/proc/$1/comm")" "$1" "${log:+, container ${container%-*} of $namespace/$pod}"
}

# fail_unkillable PIDS: names the first five.
fail_unkillable() {
  local pid names='' count=0
  for pid in $1; do
    if ((++count <= 5)); then names+="${names:+, }$(describe_process "$pid")"; fi
  done
  if ((count > 5)); then names+=" and $((count - 5)) more"; fi
  fail "still running after SIGKILL: $names"
}
