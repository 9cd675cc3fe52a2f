# Removes the RKE2 that our scripts have installed. rke2-uninstall.sh would take more: all units and packages called rke2-*, such as the owner's
# rke2-selinux, and the files of other container systems.
source lib/ownership.sh
source lib/stop-rke2.sh
source ./remove-cilium.sh

# A pod's volume that is still mounted may be a directory of the owner's.
has_mounts_below() { grep -qF " $(readlink -m "$1")/" /proc/mounts; }

# The directory itself stays if it is a link or a disk.
delete_directory() {
  if [ ! -d "$1" ] || has_mounts_below "$1"; then return; fi
  find "$1/" -mindepth 1 ! -path "$OWN_MARK" -delete || true
  rmdir "$1" 2>/dev/null || true
}

# What rke2-killall.sh leaves of containerd in memory. K3s uses the same directory, and Docker also keeps state in /run/containerd.
delete_runtime_state() {
  local state
  if command -v k3s; then return; fi
  for state in /run/containerd/runc/k8s.io/*/state.json; do
    if grep -qsF '"bundle=/run/k3s/containerd/' "$state"; then rm -rf "${state%/*}"; fi
  done
  rmdir /run/containerd/runc/k8s.io 2>/dev/null || true
  delete_directory /run/k3s
  # If `ip netns` has ever run here, that script unmounts these twice, fails, and keeps the files. One that is mounted can't be deleted.
  rm -f /run/netns/cni-* 2>/dev/null || true
}

# Under systemd, the kubelet creates a slice for each pod, which stays until the next boot. Stopping one would kill what runs in it.
stop_pod_slices() {
  local slice
  if grep -qxF /var/lib/kubelet "$OWN_MARK"; then return; fi
  for slice in $(systemctl list-units --no-legend --state=active 'kubepods*.slice' | grep -Eo '^ *kubepods[a-z0-9_-]*\.slice'); do
    grep -qsF "/$slice" /proc/[0-9]*/cgroup || systemctl stop "$slice" || true
  done
}

uninstall_rke2() {
  local directory
  stop_rke2
  touch "$OWN_MARK" "$OWN_DATA/uninstalled"
  systemctl disable rke2-server rke2-agent || true
  systemctl reset-failed rke2-server rke2-agent || true
  remove_cilium
  delete_runtime_state
  stop_pod_slices
  for directory in "${SHARED_DIRECTORIES[@]}" /etc/rancher/rke2 "$RKE2_DATA"; do
    if grep -qxF "$directory" "$OWN_MARK"; then
      notes+=("$directory stays, because it was in use before the cluster")
      continue
    fi
    delete_directory "$directory"
    if [ "$(find "$directory/" -mindepth 1 ! -path "$OWN_MARK" -print -quit 2>/dev/null)" ]; then left+=("$directory"); fi
  done
  # The next attempt needs the mark and rke2-killall.sh.
  if ((${#left[@]})); then return; fi
  rm -rf /usr/local/bin/rke2{,-killall.sh,-uninstall.sh} /usr/local/lib/systemd/system/rke2-{server,agent}.{service,env} /usr/local/share/rke2
  systemctl daemon-reload
  rm "$OWN_MARK"
  rmdir "$RKE2_DATA" /var/lib/rancher /etc/rancher /opt/cni 2>/dev/null || true
}
