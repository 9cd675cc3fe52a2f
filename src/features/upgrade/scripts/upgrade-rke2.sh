# Installs a version of RKE2, changes its configuration, and restarts UNIT. ORDER differs for each requested restart, so that the restart happens
# once, even if this script runs twice.
source lib/edit-config.sh
source lib/install.sh
source lib/ownership.sh
source lib/prepare-machine.sh
source lib/registries.sh
source lib/unit.sh
: "${UNIT:?}" "${ORDER:?}" "${KEYS?}" "${CONFIG?}" "${LEAVE?}"

mark_own_rke2
install_rke2
order_file=$OWN_DATA/restarted
if [ "$(cat "$order_file" 2>/dev/null)" != "$ORDER" ]; then
  # Prepare first, so that a machine that can't be prepared keeps the settings that it can start with.
  prepare_machine "$UNIT"
  edit_config
  if [ -n "${REGISTRIES:-}" ]; then
    write_registries
    mv "$REGISTRIES_FILE.new" "$REGISTRIES_FILE"
  fi
  printf '%s' "$ORDER" >"$order_file"
  restart_rke2 "$UNIT" "$LEAVE"
fi
answer "{\"state\":\"$(unit_state "$UNIT")\"}"
