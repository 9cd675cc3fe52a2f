# The unit that prepares the routes of a machine in a tailnet at each boot.
source ./mesh-rules.sh
: "${CLUSTER_CIDR:?}" "${NODE_ADDRESSES:?}"

# start_mesh_unit ADDRESS: returns once the machine has that address.
start_mesh_unit() {
  local file=/etc/systemd/system/rke2-action-mesh.service guards=$OWN_DATA/mesh/routes add delete
  add=$(printf 'ip rule add %s && ' "${IDENTITY_RULES[@]}" "$LOOP_RULE to $CLUSTER_CIDR")
  delete=$(delete_rules_command)
  mkdir -p "${guards%/*}"
  # shellcheck disable=SC2086 # One line for each address.
  printf "route replace unreachable %s metric $GUARD_METRIC\n" $NODE_ADDRESSES >"$guards"
  cat >"$file" <<EOF
[Unit]
Description=Prepares the routes of the tailnet, and waits for it before RKE2 starts
After=tailscaled.service
Before=rke2-server.service rke2-agent.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -c '$delete; $DELETE_GUARDS; xargs -L1 ip <$guards && ${add}true'
ExecStart=/bin/sh -c 'for try in \$(seq 90); do ip -o address show to $1 | grep -q . && exit 0; sleep 1; done; exit 1'
ExecStop=/bin/sh -c '$delete'

[Install]
WantedBy=multi-user.target
EOF
  chmod 644 "$file"
  systemctl daemon-reload
  systemctl enable rke2-action-mesh
  systemctl restart rke2-action-mesh ||
    fail "cannot prepare the routes of the tailnet, or this machine has lost its address $1. See: journalctl -u rke2-action-mesh; tailscale status"
}
