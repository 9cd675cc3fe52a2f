# Functions that write RKE2's configuration and start its unit. The token is put together on the node, from the hash of the cluster's CA and a
# secret that the node reads from Parameter Store with its own role. It never appears on a command line.
source lib/parameter-store.sh
source lib/registries.sh
: "${NODES:?}" "${CONFIG?}" "${TOKEN_PARAMETER:?}" "${AWS_SSM_INSTANCE_ID:?}"

# NODES has one line per target of this command: `instance-id name address zone`. Machines outside AWS have no zone.
own_line() { awk -v id="$AWS_SSM_INSTANCE_ID" '$1 == id { print $2, $3, $4 }' <<<"$NODES"; }

# The labels by which pods are spread over zones. The zone of a region's extension has a longer name: us-west-2-lax-1a.
topology_labels() {
  if [[ $CONFIG != *topology.kubernetes.io/* && $1 =~ ^[a-z]+(-[a-z]+)+-[0-9]+ ]]; then
    printf 'node-label+:\n  - topology.kubernetes.io/region=%s\n  - topology.kubernetes.io/zone=%s\n' "${BASH_REMATCH[0]}" "$1"
  fi
}

# By this id AWS's controllers find the machine of a node: for load balancers, volumes and autoscaling.
provider_id() {
  if [ -n "$1" ] && [[ $CONFIG != *provider-id=* ]]; then
    printf 'kubelet-arg+:\n  - provider-id=aws:///%s/%s\n' "$1" "$AWS_SSM_INSTANCE_ID"
  fi
}

# Writes to FILE.new. place_config gives the files their names.
write_config() {
  local name address zone secret agent_secret user=server
  read -r name address zone <<<"$(own_line)"
  [ -n "$address" ] || fail "this node, $AWS_SSM_INSTANCE_ID, is not listed in the command"
  secret=$(parameter_store get "$TOKEN_PARAMETER") || fail "cannot read parameter $TOKEN_PARAMETER: $secret"
  agent_secret=$secret
  if [ -n "${AGENT_TOKEN_PARAMETER:-}" ]; then
    agent_secret=$(parameter_store get "$AGENT_TOKEN_PARAMETER") || fail "cannot read parameter $AGENT_TOKEN_PARAMETER: $agent_secret"
  fi
  if [ "${UNIT:-}" = rke2-agent ]; then user=node; fi
  mkdir -p "$(dirname "$CONFIG_FILE")"
  write_registries
  {
    printf 'node-name: %s\nnode-ip: %s\n%s\n' "$name" "$address" "$CONFIG"
    topology_labels "$zone"
    provider_id "$zone"
    if [ -n "${JOIN_ADDRESS:-}" ]; then
      printf 'server: https://%s:9345\ntoken: "K10%s::%s:%s"\n' "$JOIN_ADDRESS" "${CA_HASH:?}" "$user" "$secret"
    else
      # The CA does not exist before the first start, so the first server only gets the secret.
      printf 'token: "%s"\n' "$secret"
    fi
    # Every server needs agent-token, or RKE2 makes the servers' token the agents' password (k3s, pkg/daemons/control/deps/deps.go).
    if [ "$agent_secret" != "$secret" ]; then printf 'agent-token: "%s%s"\n' "${JOIN_ADDRESS:+K10$CA_HASH::node:}" "$agent_secret"; fi
  } >"$CONFIG_FILE.new"
}

is_config_new() {
  local file
  for file in "$CONFIG_FILE" "$REGISTRIES_FILE"; do
    if [ -e "$file.new" ] && [ "$(cat "$file.new")" != "$(cat "$file" 2>/dev/null)" ]; then return 0; fi
  done
  return 1
}

place_config() {
  local file
  for file in "$CONFIG_FILE" "$REGISTRIES_FILE"; do
    if [ -e "$file.new" ]; then mv "$file.new" "$file"; fi
  done
}

# Uses --no-block, since `start` would wait until RKE2 is ready, without a timeout.
start_unit() {
  systemctl enable "$1"
  systemctl start --no-block "$1"
}

is_started() { case "$(systemctl is-active "$1" || true)" in active | activating | reloading) true ;; *) false ;; esac; }
