# Makes this server the only member of etcd, with the data that it has, and starts it. copy-data.sh has stopped it: if it runs, this is done already.
# Answers with a `fault` if the reset can't succeed, or has not within WITHIN seconds. RKE2 is stopped then.
source ./recovery.sh
source lib/json.sh
source lib/reset-etcd.sh
: "${COPY:?}" "${LOST?}" "${WITHIN:?}"
[ -d "$COPY" ] || fail "there is no copy of the data in $COPY"
if is_stopped; then
  if [ -e "$RESETTING" ]; then stop_member; fi
  printf '%s\n' "$LOST" >>"$GIVEN_UP"
  touch "$RESETTING"
  # RKE2 refuses a reset with this key (k3s, pkg/cli/server/server.go). A server that has data does not need it.
  sed -i -E "/^[\"']?server[\"']? *:/d" "$CONFIG_FILE"
  # It also refuses with this file, which it writes before the reset and not after it (k3s, pkg/etcd/etcd.go, Reset).
  rm -f "$RKE2_DATA/server/db/reset-flag"
  sync -f "$OWN_DATA" "$CONFIG_FILE"
  reset_etcd "$WITHIN"
  tail=$(reset_tail | json_lines)
  stop_member
  if [ "$reset_fault" ]; then
    answer "{\"fault\":$(json_string "$reset_fault"),\"tail\":$tail}"
    exit
  fi
  rm "$RESETTING"
  systemctl enable rke2-server
  systemctl reset-failed rke2-server || true
  systemctl start --no-block rke2-server
fi
answer '{}'
