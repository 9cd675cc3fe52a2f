# Makes this server the only member of etcd, with the data that it has, and starts it. copy-data.sh has stopped it: if it runs, this is done already.
source ./recovery.sh
source lib/unit.sh
: "${COPY:?}" "${LOST?}"
[ -d "$COPY" ] || fail "there is no copy of the data in $COPY"
if is_stopped; then
  if [ -e "$RESETTING" ]; then stop_rke2; fi
  printf '%s\n' "$LOST" >>"$GIVEN_UP"
  touch "$RESETTING"
  # RKE2 refuses a reset with this key (k3s, pkg/cli/server/server.go). A server that has data does not need it.
  sed -i -E "/^[\"']?server[\"']? *:/d" "$CONFIG_FILE"
  # It also refuses with this file, which it writes before the reset and not after it (k3s, pkg/etcd/etcd.go, Reset).
  rm -f "$RKE2_DATA/server/db/reset-flag"
  sync -f "$OWN_DATA" "$CONFIG_FILE"
  # Only RKE2's log message distinguishes a successful reset from one that was stopped.
  as_unit timeout --foreground -k 10 600 rke2 server --cluster-reset >"$RESET_LOG" 2>&1 3>&- 9>&- || true
  stop_rke2
  grep -q 'membership has been reset' "$RESET_LOG" || fail "$(tail -n 8 "$RESET_LOG" | cut -c 1-300)
The reset did not succeed. Its log is $RESET_LOG, and the data from before it are in $COPY"
  rm "$RESETTING"
  systemctl enable rke2-server
  systemctl reset-failed rke2-server || true
  systemctl start --no-block rke2-server
fi
answer '{}'
