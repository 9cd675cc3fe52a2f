# Checks Cilium's agent on this node, and whether this machine can reach every other node and its pods now. `cilium-health status --probe`
# does not help: it reports the last round of Cilium's own probes, which may be minutes old.
: "${EXPECTED:?}"

dir=$(mktemp -d)
trap 'on_exit; rm -rf "$dir"' EXIT

agent=$(timeout 15 crictl ps --label io.kubernetes.container.name=cilium-agent --state Running --quiet 2>"$dir/error" | head -n 1) || true
if [[ $agent ]]; then
  timeout -s KILL 20 crictl exec "$agent" cilium-dbg status --brief >"$dir/status" 2>&1 &
  timeout -s KILL 20 crictl exec "$agent" cilium-dbg node list -o json >"$dir/nodes" 2>"$dir/error" &
  # In Cilium 1.17 this command has no -o json.
  timeout -s KILL 20 crictl exec "$agent" cilium-dbg encrypt status >"$dir/encryption" 2>&1 &
  wait
fi

AGENT="$agent" DIR="$dir" report >&3
