# shellcheck shell=bash
# Gives an agent ADDRESS as its server. It keeps its own list of servers, which may have only lost ones (k3s-io/k3s#11349): then it is restarted
# without that list. Its pods keep running.
: "${ADDRESS:?}"
# Any answer will do, so there is nothing to verify.
reaches_api() { curl -sk -o /dev/null --max-time 5 https://127.0.0.1:6443/readyz; }

restarted=false
if [ -e "$CONFIG_FILE" ]; then
  sed -i "s|^server:.*|server: https://$ADDRESS:9345|" "$CONFIG_FILE"
  if ! reaches_api; then
    systemctl stop rke2-agent
    rm -f "$RKE2_DATA"/agent/etc/rke2-*agent-load-balancer.json
    # If it takes longer, join-agents waits for it.
    timeout 60 systemctl start rke2-agent || true
    restarted=true
  fi
fi
answer "{\"restarted\":$restarted}"
