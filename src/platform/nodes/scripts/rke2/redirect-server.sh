# Replaces the `server:` of a server that has joined, unless it is one of SERVERS. At each start RKE2 asks that address first, and uses its own
# data only after the request has timed out (k3s, pkg/cluster/bootstrap.go). The only server of a cluster needs none. Restarts nothing.
: "${SERVERS:?}"
current=$(sed -nE 's|^server: *https://(.*):9345$|\1|p' "$CONFIG_FILE" 2>/dev/null) || true
own=$(sed -n 's/^node-ip: *//p' "$CONFIG_FILE" 2>/dev/null) || true

changed=false
# Without `server:`, a server that has no data would create a cluster of its own.
if [ "$current" ] && [[ " $SERVERS " != *" $current "* ]] && [ -d "$RKE2_DATA/server/db/etcd/member" ]; then
  edit='/^server:/d'
  for server in $SERVERS; do
    if [ "$server" != "$own" ]; then
      edit="s|^server:.*|server: https://$server:9345|"
      break
    fi
  done
  sed -i "$edit" "$CONFIG_FILE"
  changed=true
fi
answer "{\"changed\":$changed}"
