# Decides which images RKE2 imports before it starts the kubelet (k3s, pkg/agent/containerd/watcher.go).
source lib/detach.sh
: "${SERVERS?}"

# return_archive ARCHIVE: RKE2 watches the directory, and imports the archive while the kubelet starts etcd.
return_archive() {
  while [ -e "$1.held" ] && ((SECONDS < 600)); do
    if pgrep -x kubelet || systemctl is-active rke2-server; then break; fi
    sleep 0.5
  done
  mv "$1.held" "$1"
}

# An agent's first pods are Cilium's, so its kubelet must wait for all images. A server's first pod is etcd, which should not wait for
# those of Cilium. SERVERS has the instance IDs of the servers.
order_imports() {
  local archive images=$RKE2_DATA/agent/images
  mkdir -p "$images"
  # Releases before December 2026 start the kubelet as soon as they begin with the last file, whatever that file is.
  touch "$images/9-start-kubelet"
  if [[ " $SERVERS " != *" $AWS_SSM_INSTANCE_ID "* ]] || pgrep -x kubelet >/dev/null; then return; fi
  for archive in "$images"/2-*-rke2-images-cilium.*.tar.zst; do
    if [ ! -e "$archive" ] || grep -qsF "\"$archive\"" "$images/.cache.json"; then continue; fi
    # The background process inherits the lock. If that process is killed, check_image_cache returns the archive.
    exec 8<"$archive"
    flock 8
    mv "$archive" "$archive.held"
    detach bash -c "$(declare -f return_archive)"'; return_archive "$1"' rke2-action "$archive"
    exec 8<&-
  done
}
