#!/usr/bin/env bash
# Installs the release that is mounted at RELEASE on the DISK of a machine, which has it at SEEN_AT. Programs and layers never change, so the machine gets links to them,
# and all machines share them on disk and in memory. Databases and small files are copied.
set -euo pipefail
shopt -s nullglob
: "${RELEASE:?}" "${SEEN_AT:?}" "${DISK:?}" "${VERSION:?}" "${BYTES:?}"
umask 022
rke2=$DISK/root/var/lib/rancher/rke2
own=$DISK/root/var/lib/rke2-action
cd "$RELEASE"

# link_into DIRECTORY PATH...
link_into() {
  local paths=("${@:2}")
  mkdir -p "$1"
  ln -s -t "$1" "${paths[@]/#/"$SEEN_AT"/}"
}

mkdir -p "$rke2/agent/images" "$own/artifacts/$VERSION"
tar -c --exclude bin/rke2 usr-local | tar -xC "$DISK"
link_into "$DISK/usr-local/bin" usr-local/bin/rke2

cp -a --parents data/*/{charts,.extracted} "$rke2"
# The jobs of bootstrap charts don't wait for Cilium, so these run while the cores are idle.
find "$rke2/data" -regextype egrep -regex '.*-(crd|runtimeclasses|metrics-server|traefik|snapshot-controller)\.yaml' \
  -exec sed -i 's/^  bootstrap: false$/  bootstrap: true/' {} +
for directory in data/*/bin; do link_into "$rke2/$directory" "$directory"/*; done
# A shim runs under its resolved path, and rke2-killall.sh finds only those below RKE2's data (containerd, manager_linux.go, newCommand).
for shim in data/*/bin/containerd-shim*; do cp --remove-destination --preserve=mode "$shim" "$rke2/$shim"; done

cp -a --parents containerd/*/*.db "$rke2/agent"
for directory in containerd/io.containerd.{snapshotter.v1.overlayfs/snapshots,content.v1.content/blobs/sha256}; do
  link_into "$rke2/agent/$directory" "$directory"/*
done

# What the nodes' install.sh and import-images.sh would have left. RKE2 protects the listed images from the kubelet's cleanup.
cp images.txt "$rke2/agent/images/rke2-images-imported.txt"
touch "$own/artifacts/$VERSION/complete"
printf '%s' "$VERSION" >"$own/installed"
printf '%s' "$BYTES" >"$own/release-bytes"
