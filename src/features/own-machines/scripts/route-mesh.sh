# Brings the routes of a node that is already in the tailnet up to date. Leaves Tailscale and its login alone.
source ./mesh-unit.sh
address=$(sed -n 's/^node-ip: //p' "$CONFIG_FILE")
[ "$address" ] || fail "$CONFIG_FILE has no node-ip, which should be this machine's address in the tailnet"
start_mesh_unit "$address"
answer '{}'
