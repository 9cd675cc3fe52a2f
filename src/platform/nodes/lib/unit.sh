# The one way to restart RKE2. A UNIT is rke2-server or rke2-agent.
source lib/detach.sh
source lib/processes.sh

unit_state() { systemctl is-active "$1" || true; }
unit_property() { systemctl show -p "$2" --value "$1" || true; }

# Runs RKE2 or containerd outside of a unit, with systemd's umask. With our scripts' umask, only root could enter the root directory of a
# container, and the sandbox of every pod, which runs as another user, would exit at once.
as_unit() { (umask 022 && exec "$@"); }

# While a server with data starts, RKE2 compares that data with its files, and ignores signals: a restart then takes the 90 s after which systemd
# kills it (k3s, pkg/cluster/bootstrap.go, reconcileEtcd). So this waits until the server is up, or its start has failed. A start that takes
# minutes is past that point, and may need the new configuration.
AGE_FOR_RESTART=120
await_start() {
  local age
  [ "$1" = rke2-server ] || return 0
  : "${START_DEADLINE:=$((SECONDS + AGE_FOR_RESTART))}" "${START_ATTEMPT:=$(unit_property "$1" NRestarts)}"
  while [[ $(unit_property "$1" SubState) == @(condition|start*) ]] && ((SECONDS < START_DEADLINE)); do
    # The next attempt may begin between two polls.
    [ "$(unit_property "$1" NRestarts)" = "$START_ATTEMPT" ] || break
    age=$(ps -o etimes= -p "$(unit_property "$1" MainPID)" || true)
    if [ "${age:-0}" -ge "$AGE_FOR_RESTART" ]; then break; fi
    sleep 0.5
  done
}

# After SIGTERM an API server takes no new request, and leaves the Service `kubernetes`. But it would wait a minute for open watches.
# One that survives would pass for the new one.
end_api_server() {
  terminate "$1" 3
  await_end "$1" 20 || fail_unkillable "$(living "$1")"
}

# If etcd's manifest has changed, RKE2 removes the old etcd, but the old API server only once the new etcd runs (rke2, pkg/executor/staticpod/spw.go).
# Meanwhile that API server answers nothing, and the kubelet waits two minutes for it before it starts etcd.
# end_api_server_with_etcd API_PIDS ETCD_PIDS
end_api_server_with_etcd() {
  until await_end "$2" 1; do
    [ "$(unit_state rke2-server)" != active ] && ((SECONDS < 900)) || return 0
  done
  send_signal KILL "$(on_node "$1")"
}

# restart_rke2 UNIT [leave]: returns when the former RKE2 has ended, and systemd goes on with the start. Containers run on.
# With `leave`, the API server ends now, so that its clients move to the other servers. Otherwise it serves for as long as it has its etcd.
restart_rke2() {
  local former api='' etcd=''
  await_start "$1"
  former=$(on_node "$(unit_property "$1" MainPID)")
  if [ "$1" = rke2-server ]; then api=$(rke2_pids kube-apiserver) etcd=$(rke2_pids etcd); fi
  # systemd does not reset the counter if a unit is stopped between two attempts, and old failures would count as new ones.
  systemctl reset-failed "$1" || true
  systemctl restart --no-block "$1"
  # The former kubelet would start the API server again. systemd kills a unit after 90 s.
  await_end "$former" 100 || fail "$1 did not stop"
  if [ "${2:-}" = leave ] || [ -z "$etcd" ]; then
    end_api_server "$api"
  elif [ "$api" ]; then
    detach bash -c "$(declare -f unit_state living on_node send_signal await_end end_api_server_with_etcd)"'
      end_api_server_with_etcd "$@"' rke2-action "$api" "$etcd"
  fi
}
