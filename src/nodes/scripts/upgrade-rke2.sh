# shellcheck shell=bash
# Installs a version of RKE2, changes its configuration, and restarts UNIT. ORDER is another one for each restart that was asked for, so that it happens
# once, even if this script runs twice. Containers run on meanwhile, except for those of the control plane, whose images change.
: "${UNIT:?}" "${ORDER:?}" "${KEYS?}" "${CONFIG?}"
unit_state() { systemctl is-active "$UNIT" || true; }

install_rke2
order_file=$OWN_DATA/restarted
if [ "$(cat "$order_file" 2>/dev/null)" != "$ORDER" ]; then
  # A server that is stopped in its first seconds hangs until systemd kills it (k3s-io/k3s, pkg/cluster/bootstrap.go).
  while [ "$(unit_state)" = activating ] && [ "$(systemctl show -p NRestarts --value "$UNIT")" = 0 ] && ((SECONDS < 120)); do sleep 1; done
  edit_config
  printf '%s' "$ORDER" >"$order_file"
  systemctl reset-failed "$UNIT" || true
  # Returns when RKE2 is ready. If that takes longer, systemd goes on with it.
  timeout 240 systemctl restart "$UNIT" || true
fi
answer "{\"state\":\"$(unit_state)\"}"
