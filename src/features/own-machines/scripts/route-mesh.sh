# Brings the routes of a node in the tailnet up to date. Leaves Tailscale and its login alone.
source ./mesh-login.sh
source ./mesh-unit.sh
address=$(sed -n 's/^node-ip: //p' "$CONFIG_FILE" 2>/dev/null || true)
# A new node has no configuration yet, and Tailscale knows why another one has lost its address.
if [ -z "$address" ] || [ -z "$(ip -o address show to "$address")" ]; then
  await_login
  assert_connected
  assert_same_address
fi
start_mesh_unit "$address"
answer '{}'
