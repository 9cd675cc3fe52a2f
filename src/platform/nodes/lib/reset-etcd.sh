# Runs RKE2's reset of etcd, and ends it as soon as it can't succeed. RKE2 itself would retry for ever.
source lib/stop-rke2.sh
source lib/unit.sh
RESET_LOG=$OWN_DATA/reset.log
# A kubelet that finds volumes of earlier pods asks the API about them, twice before it starts etcd. During a reset, each request fails only
# after 10 s (kubernetes, pkg/kubelet/volumemanager/reconciler). SELinux expects the kubelet's files below its usual directory.
RESET_KUBELET=/var/lib/kubelet/rke2-action-reset
# etcd first tries each lost member for 6 s, to compare their data (etcd, server/etcdserver/corrupt.go). Through a closed port, that fails at once.
RESET_FLAGS=("--kubelet-arg=root-dir=$RESET_KUBELET" --etcd-extra-env={HTTPS_PROXY=http://127.0.0.1:1,NO_PROXY=localhost})

# RKE2's lines, without their time.
reset_messages() { sed -E 's/^time="[^"]*" level=\w+ msg="(.*)"$/\1/; s/\\"/"/g' | cut -c 1-300; }

reset_tail() { tail -n 3 "$RESET_LOG" | reset_messages; }

# etcd's last words. A panic is in its log twice, unless it comes from its database.
etcd_crashes() {
  grep -ahsE '"level":"(fatal|panic)"' /var/log/pods/kube-system_etcd-*/etcd/*.log ||
    grep -ahsE '(^| F )panic: ' /var/log/pods/kube-system_etcd-*/etcd/*.log || true
}

# describe_port LINE: who has the port that this error names.
describe_port() {
  local port pid
  port=$(sed -nE 's/.*:([0-9]+): bind: address already in use.*/\1/p' <<<"$1")
  [ "$port" ] || return 0
  pid=$(ss -Htlnp "sport = :$port" | sed -nE '1s/.*pid=([0-9]+).*/\1/p') || true
  printf 'port %s is in use%s: ' "$port" "${pid:+ by $(describe_process "$pid")}"
}

# find_reset_fault EARLIER_CRASHES: prints why the reset can't succeed, if that is certain.
find_reset_fault() {
  local line crashes
  crashes=$(etcd_crashes | grep -vxF "$1") || true
  if [[ $crashes = *$'\n'* ]]; then
    line="etcd keeps crashing: $(sed -nE '$ { s/.*("msg":|panic: )/\1/; s/,"stacktrace".*//; p }' <<<"$crashes" | cut -c 1-300)"
  elif (($(grep -c 'Kubelet exited' "$RESET_LOG") >= 3)); then
    line="the kubelet keeps exiting: $(grep -aE '^(E[0-9]|Error:)| E ' "$RKE2_DATA/agent/logs/kubelet.log" | tail -n 1 | cut -c 1-300)"
  else
    line=$(grep -E 'level=fatal|:(6443|6444|9345): bind: address already in use' "$RESET_LOG" | sed -n 1p | reset_messages) || true
  fi
  printf '%s' "$(describe_port "$line")$line"
}

# Its exit code is 0 also when it was stopped, so only its message tells (k3s, pkg/etcd/etcd.go, Reset).
is_reset() { grep -q 'membership has been reset' "$RESET_LOG"; }

# At its next start, RKE2 would delete these itself, and then hold back its controllers for 20 s more (rancher/rke2,
# pkg/executor/staticpod/spw.go). Fails until containerd answers.
delete_stopped_sandboxes() {
  local id ids
  ids=$(crictl pods --quiet --state notready --label tier=control-plane 2>/dev/null) || return
  for id in $ids; do crictl rmp --force "$id" || return; done
}

# reset_etcd DEADLINE ARGUMENT...: DEADLINE is a value of SECONDS. Sets `reset_fault`, which is empty on success. After a fault, RKE2 may still run.
reset_etcd() {
  local pid earlier is_cleared=false
  earlier=$(etcd_crashes)
  reset_fault=''
  : >"$RESET_LOG"
  as_unit rke2 server --cluster-reset "${RESET_FLAGS[@]}" "${@:2}" >>"$RESET_LOG" 2>&1 3>&- 9>&- &
  pid=$!
  until await_end "$pid" 1; do
    if [ "$is_cleared" = false ] && delete_stopped_sandboxes; then is_cleared=true; fi
    reset_fault=$(find_reset_fault "$earlier")
    if [ "$reset_fault" ] || ((SECONDS >= $1)); then
      : "${reset_fault:=it did not end within the timeout}"
      break
    fi
  done
  if is_reset; then
    reset_fault=''
    rm -rf --one-file-system "$RESET_KUBELET" || true
  else
    : "${reset_fault:=$(find_reset_fault "$earlier")}" "${reset_fault:=RKE2 ended before it had reset etcd}"
  fi
}
