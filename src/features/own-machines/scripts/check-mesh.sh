# Checks how this node reaches others through the tailnet, and whether large packets arrive at their pods.
: "${PEERS:?}"

dir=$(mktemp -d)
trap 'on_exit; rm -rf "$dir"' EXIT
agent=$(timeout 15 crictl ps --label io.kubernetes.container.name=cilium-agent --state Running --quiet | head -n 1) || true
if [[ $agent ]]; then timeout -s KILL 20 crictl exec "$agent" cilium-dbg node list -o json >"$dir/nodes" || true; fi
DIR="$dir" report >&3
