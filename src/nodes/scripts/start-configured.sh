# shellcheck shell=bash
# Included before a script that starts RKE2. Needs write-config.sh, check-drop-ins.sh and prepare-machine.sh.

is_up() { [ "$(systemctl is-active "$1" || true)" = active ]; }

# While a server with data starts, RKE2 compares that data with its files, and ignores signals: a restart then takes the 90 s after which systemd
# kills it (k3s, pkg/cluster/bootstrap.go, reconcileEtcd). So this waits until the server is up, or its start has failed. A start that takes
# minutes is past that point, and may need the new configuration.
AGE_FOR_RESTART=120
await_start() {
  local age
  while [[ $(systemctl show -p SubState --value "$1" || true) == @(condition|start*) ]] && [ "$SECONDS" -lt "$AGE_FOR_RESTART" ]; do
    age=$(ps -o etimes= -p "$(systemctl show -p MainPID --value "$1")" || true)
    if [ "${age:-0}" -ge "$AGE_FOR_RESTART" ]; then break; fi
    sleep 0.5
  done
}

# Configures and starts a unit that is not active. Sets `started` if it did. RKE2 reads its configuration only once, and
# an agent with a wrong one waits forever, so a starting unit is restarted if its configuration has changed or if it keeps failing.
# shellcheck disable=SC2034 # The script that calls it answers with `started`.
start_configured() {
  local restarts
  check_drop_ins
  prepare_machine "$1"
  write_config
  restarts=$(systemctl show -p NRestarts --value "$1" || true)
  # systemd does not reset the counter if a unit is stopped between two attempts, and old failures would count as new ones.
  systemctl reset-failed "$1" || true
  started=true
  if ! is_started "$1"; then
    place_config
    start_unit "$1"
  elif [ "${restarts:-0}" -gt 0 ] || is_config_new; then
    if [ "$1" = rke2-server ]; then await_start "$1"; fi
    if is_up "$1" && ! is_config_new; then
      started=false
      return
    fi
    # Only now, so that a run that was cancelled during the wait leaves the change to the next one.
    place_config
    systemctl enable "$1"
    systemctl restart --no-block "$1"
  else
    started=false
  fi
}
