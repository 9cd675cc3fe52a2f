# RKE2 reads config.yaml.d after config.yaml, and the last value silently wins: a file in the image may override settings that the cluster
# needs. A key with a plus sign, `key+`, adds to our value instead.
: "${CONFIG?}"

# One line for each key that overrides ours, or that our scripts don't support. A list always counts as a different value.
drop_in_faults() {
  local file
  for file in "$CONFIG_FILE".d/*.yaml "$CONFIG_FILE".d/*.yml; do
    [ -f "$file" ] || continue
    awk -v file="$file" '
      function value_of(line) {
        sub(/^[^:]*:[ \t]*/, "", line)
        sub(/(^|[ \t]+)#.*$/, "", line)
        gsub(/^["\047]|["\047][ \t\r]*$|[ \t\r]+$/, "", line)
        return line
      }
      !/^["\047]?[a-z][a-z0-9-]*["\047]?[ \t]*:/ { next }
      { key = $0; sub(/[ \t]*:.*/, "", key); gsub(/["\047]/, "", key); value = value_of($0) }
      reads_ours { ours[key] = value; next }
      key ~ /^(token|agent-token|agent-token-file|server|node-name|node-ip)$/ { print file " sets " key; next }
      key ~ /^(data-dir|write-kubeconfig|datastore-endpoint|cluster-reset|disable-etcd|disable-apiserver)$/ { print file " sets " key; next }
      key in ours && (value == "" || value != ours[key]) {
        print file " sets " key (ours[key] == "" ? " over ours: write " key "+" : ": " value ", and this cluster needs " ours[key])
      }' reads_ours=1 - reads_ours= "$file" <<<"$CONFIG"
  done
}

check_drop_ins() {
  local faults
  faults=$(drop_in_faults)
  [ -z "$faults" ] || fail "$faults"
}
