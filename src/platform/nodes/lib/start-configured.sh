# Configures and starts RKE2.
source lib/check-drop-ins.sh
source lib/prepare-machine.sh
source lib/unit.sh
source lib/write-config.sh

is_up() { [ "$(unit_state "$1")" = active ]; }

# What RKE2 reads at its start, and a user may have corrected on the node: its unit's variables such as NO_PROXY, and files beside our config.
environment_of() {
  cat /etc/{default,sysconfig}/"$1" {/usr/local,/opt/rke2}/lib/systemd/system/"$1".env /etc/systemd/system/"$1".service.d/*.conf \
    "$CONFIG_FILE".d/* "$REGISTRIES_FILE" 2>/dev/null | sha256sum || true
}
note_environment() { environment_of "$1" >"$OWN_DATA/environment.sha256"; }
is_environment_new() { [ -e "$OWN_DATA/environment.sha256" ] && [ "$(environment_of "$1")" != "$(cat "$OWN_DATA/environment.sha256")" ]; }

# Configures and starts a unit that is not active. Sets `started` if it did. RKE2 reads its configuration only once, and
# an agent with a wrong one waits forever, so a starting unit is restarted if its configuration or environment has changed, or if it keeps failing.
# shellcheck disable=SC2034 # The script that calls it answers with `started`.
start_configured() {
  local restarts
  check_drop_ins
  prepare_machine "$1"
  write_config
  restarts=$(unit_property "$1" NRestarts)
  # systemd does not reset the counter if a unit is stopped between two attempts, and old failures would count as new ones.
  systemctl reset-failed "$1" || true
  started=true
  if ! is_started "$1"; then
    place_config
    note_environment "$1"
    start_unit "$1"
  elif [ "${restarts:-0}" -gt 0 ] || is_config_new || is_environment_new "$1"; then
    await_start "$1"
    if is_up "$1" && ! is_config_new; then
      started=false
      return
    fi
    # Place the config only after the wait, so that a run that was cancelled meanwhile leaves the change to the next one.
    place_config
    note_environment "$1"
    systemctl enable "$1"
    restart_rke2 "$1"
  else
    started=false
  fi
}
