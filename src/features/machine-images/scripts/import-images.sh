# Lets RKE2 import its container images, on a machine whose disk becomes an image. What stays is containerd's data, RKE2's programs, and a list
# of the images. RKE2 would create the rest only once: certificates, a token, a cluster. Can run again after it was interrupted.
source lib/containerd-alone.sh
source lib/install.sh
source lib/is-imported.sh
source lib/stop-rke2.sh
images=$RKE2_DATA/agent/images
# install_rke2 deletes files with such a name before it installs another version.
list=$images/rke2-images-imported.txt

remove_node() {
  stop_rke2
  find "$RKE2_DATA/agent" -mindepth 1 -maxdepth 1 ! -name containerd ! -name images -exec rm -rf {} +
  rm -rf "$RKE2_DATA/server" "$RKE2_DATA/agent/containerd/containerd.log" /etc/rancher/rke2 /etc/rancher/node
  rm -rf /etc/cni/* /opt/cni/* /var/lib/cni /var/lib/kubelet/* /var/log/pods /var/log/containers
  rm -f "$images"/0-rke2-images-*.txt
  : >"$images/.cache.json"
}

# The archives are imported one after another.
await_import() {
  local archive
  for archive in "$images"/*.tar*; do
    until is_imported "$archive"; do
      if [ "$(systemctl show -p NRestarts --value rke2-server)" -ge 2 ] || [ "$SECONDS" -gt 600 ]; then
        journal_tail rke2-server
        fail "RKE2 did not import $archive"
      fi
      sleep 1
    done
  done
}

# RKE2 has unpacked the programs of its runtime image already. A list that names it would make each new machine pull it.
remove_runtime_image() {
  local id
  for id in $(crictl images -o json | python3 -ISc '
import json, sys
for image in json.load(sys.stdin)["images"]:
    if any("/rke2-runtime:" in tag for tag in image.get("repoTags", [])):
        print(image["id"])'); do
    crictl rmi "$id"
  done
}

# Otherwise containerd would unpack an image when its first container starts.
unpack_images() {
  local digest
  for digest in $(ctr_k8s images ls | awk 'NR > 1 { print $3 }' | sort -u); do
    ctr_k8s snapshots unpack "$digest" >/dev/null
  done
}

import_images() {
  local names
  remove_node
  mkdir -p /etc/rancher/rke2
  printf '%s\n' 'token: unused' 'node-name: bake' 'cni: none' 'disable-kube-proxy: true' >"$CONFIG_FILE"
  systemctl start --no-block rke2-server
  await_import
  systemctl stop rke2-server
  start_containerd
  remove_pods
  remove_runtime_image
  names=$(ctr_k8s images ls -q | grep -v '@sha256:\|^sha256:')
  unpack_images
  # The compressed layers are no longer needed. containerd deletes them a moment later.
  ctr_k8s content prune references
  sleep 3
  stop_containerd
  remove_node
  printf '%s\n' "$names" >"$list.part"
  # RKE2 looks each listed image up at its start, and protects it from the kubelet's cleanup.
  mv "$list.part" "$list"
}

if ! [ -e "$list" ]; then import_images; fi
rm -f "$images"/*.tar*
answer "{\"images\":$(wc -l <"$list")}"
