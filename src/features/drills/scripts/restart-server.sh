# Restarts RKE2 on this server, and answers with how many seconds it took until it was ready. systemd goes on with it if this script is killed.
source lib/unit.sh
start=$SECONDS
restart_rke2 rke2-server
until [ "$(unit_state rke2-server)" = active ]; do
  if [ "$(unit_state rke2-server)" = failed ] || (($(unit_property rke2-server NRestarts) + 0 > 0 || SECONDS > 570)); then
    fail "rke2-server did not start again: $(journal_tail rke2-server)"
  fi
  sleep 0.3
done
answer "{\"seconds\":$((SECONDS - start)),\"end\":true}"
