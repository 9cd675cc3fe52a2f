# An image that was created from a node contains its data, and RKE2 would use it: a server would wait for members that no longer exist, an agent
# for another cluster. Our scripts write this machine's address before RKE2 writes any data.
has_other_data() {
  local address
  [ -d "$RKE2_DATA/server/db/etcd/member" ] || [ -e "$RKE2_DATA/agent/serving-kubelet.crt" ] || return 1
  address=$(sed -n 's/^node-ip: *//p' "$CONFIG_FILE" 2>/dev/null || true)
  [ -z "$address" ] || [ -z "$(ip -o address show to "$address" 2>/dev/null)" ]
}
