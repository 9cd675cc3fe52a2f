# Starts the first server, which creates the cluster. Cilium's values must exist before its first start, so that the chart is installed with them.
# Needs preset-charts.py as `preset_charts`.
source lib/start-configured.sh
: "${CILIUM_MANIFEST:?}"
is_new=true
[ ! -d "$RKE2_DATA/server/db/etcd/member" ] || is_new=false

# An existing cluster keeps the storage that it has.
write_storage() {
  local file=$RKE2_DATA/server/manifests/rke2-action-storage.yaml
  [ "$is_new" = true ] || return 0
  rm -f "$file"
  if [ -n "${STORAGE_MANIFEST:-}" ]; then printf '%s' "$STORAGE_MANIFEST" >"$file"; fi
}

started=false
if ! is_up rke2-server; then
  mkdir -p "$RKE2_DATA/server/manifests"
  printf '%s' "$CILIUM_MANIFEST" >"$RKE2_DATA/server/manifests/rke2-cilium-config.yaml"
  write_storage
  start_configured rke2-server
  if [ "$started" = true ] && [ "$is_new" = true ]; then preset_charts </dev/null 3>&- & fi
fi
answer "{\"started\":$started}"
