# Makes sure that an agent finds one of SERVERS at its next start. If it would not, it gets the first of them, and is restarted. Its pods keep running.
# An agent saves a list of servers, and drops that list when `server:` differs from the address it ran with (k3s, pkg/agent/loadbalancer/config.go).
# So `server:` never changes without a restart.
# With REPAIR, an agent that reaches no API now is restarted too: its list may have only lost servers (k3s-io/k3s#11349).
# With RESTORED, it is restarted with all its pods, for the reason in register-again.sh: a restore deletes every Node.
source lib/stop-rke2.sh
source lib/unit.sh
: "${SERVERS:?}" "${REPAIR?}" "${RESTORED?}"
saved=$RKE2_DATA/agent/etc/rke2-agent-load-balancer.json
# Any answer will do, so there is nothing to verify.
reaches_api() { curl -sk -o /dev/null --max-time 5 https://127.0.0.1:6443/readyz; }

finds_server() {
  local url server
  url=$(sed -n 's/^server: *//p' "$CONFIG_FILE")
  for server in $SERVERS; do
    if [ "$url" = "https://$server:9345" ]; then return 0; fi
    if grep -qsF "\"$url\"" "$saved" && grep -qsF "\"$server:9345\"" "$saved"; then return 0; fi
  done
  return 1
}

restarted=false
if [ -e "$CONFIG_FILE" ] && { [ "$RESTORED" ] || ! finds_server || { [ "$REPAIR" ] && ! reaches_api; }; }; then
  if [ "$RESTORED" ]; then stop_rke2; fi
  sed -i "s|^server:.*|server: https://${SERVERS%% *}:9345|" "$CONFIG_FILE"
  rm -f "$RKE2_DATA"/agent/etc/rke2-*agent-load-balancer.json
  restart_rke2 rke2-agent
  # If the start takes longer, the caller waits for it.
  while [ "$(unit_state rke2-agent)" = activating ] && ((SECONDS < 60)); do sleep 0.3; done
  restarted=true
fi
answer "{\"restarted\":$restarted}"
