# Starts a server or an agent that joins through JOIN_ADDRESS, the private address of a server. Does nothing if its unit is active. Restarts
# a unit that keeps failing, or was started with another configuration.
source lib/start-configured.sh
: "${UNIT:?}" "${JOIN_ADDRESS:?}"

started=false
if ! is_up "$UNIT"; then start_configured "$UNIT"; fi
answer "{\"started\":$started}"
