# Starts a server or an agent that joins through JOIN_ADDRESS, the private address of a server. Does nothing if its unit is active. Restarts
# a unit that keeps failing, or was started with another configuration.
source lib/start-configured.sh
: "${UNIT:?}" "${JOIN_ADDRESS:?}"

# A server that has joined etcd needs no address any more, so a new one is no reason to interrupt its start. The address changes when
# the first server is too busy to answer, or when the load balancer begins to work.
is_starting_member() {
  [ -d "$RKE2_DATA/server/db/etcd/member" ] && [ -e "$CONFIG_FILE" ] && is_started "$UNIT" && [ "$(unit_property "$UNIT" NRestarts)" = 0 ]
}
if is_starting_member; then JOIN_ADDRESS=$(sed -n 's|^server: https://\(.*\):9345$|\1|p' "$CONFIG_FILE"); fi

started=false
if ! is_up "$UNIT"; then start_configured "$UNIT"; fi
answer "{\"started\":$started}"
