# Removes the RKE2 that our scripts have installed. rke2-uninstall.sh would take more: all units and packages called rke2-*, such as the owner's
# rke2-selinux, and the files of other container systems.
source lib/delete-programs.sh
source lib/ownership.sh
source lib/stop-rke2.sh
source ./remove-cilium.sh

# has_mounts PATH: at that path or below it.
has_mounts() { [ ! -L "$1" ] && grep -qF -e " $(readlink -m "$1") " -e " $(readlink -m "$1")/" /proc/mounts; }

was_in_use() { grep -qsxF "$1" "$OWN_MARK"; }

# Whether the mark lists this path as an empty disk, or lists something below it.
has_owners_disk() { grep -qsxF "disk $1" "$OWN_MARK" || grep -qsF "$1/" "$OWN_MARK"; }

# Deletes what is in a directory, but not the owner's disks and links. Fails if anything of ours is left.
empty_directory() {
  local path status=0
  while IFS= read -rd '' path; do
    if was_in_use "$path"; then
      notes+=("$path stays, because it was there before the cluster")
    elif has_owners_disk "$path"; then
      empty_directory "$path" || status=1
    elif has_mounts "$path"; then
      # A pod's volume that is still mounted may be a directory of the owner's.
      is_mount_left=true status=1
    else
      rm -rf --one-file-system "$path" || status=1
    fi
  done < <(find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -path "$OWN_MARK" -print0 2>/dev/null)
  return "$status"
}

# The directory itself stays if it is a link or a disk.
delete_directory() {
  empty_directory "$1" || return
  rmdir "$1" 2>/dev/null || true
}

# rke2-killall.sh looks for mounts by their usual path, but the kernel lists them with links resolved.
unmount_linked_pods() {
  local pods target
  pods=$(readlink -m /var/lib/kubelet/pods)
  if [ "$pods" = /var/lib/kubelet/pods ] || was_in_use /var/lib/kubelet; then return; fi
  while read -r target; do
    if [[ $target = "$pods"/* ]]; then umount "$target" || true; fi
  done < <(cut -d ' ' -f 2 /proc/mounts | sort -r)
}

# What rke2-killall.sh leaves of containerd in memory. K3s uses the same directory, and Docker also keeps state in /run/containerd.
delete_runtime_state() {
  local state
  if command -v k3s; then return; fi
  for state in /run/containerd/runc/k8s.io/*/state.json; do
    if grep -qsF '"bundle=/run/k3s/containerd/' "$state"; then rm -rf "${state%/*}"; fi
  done
  rmdir /run/containerd/runc/k8s.io 2>/dev/null || true
  delete_directory /run/k3s || true
  # If `ip netns` has ever run here, that script unmounts these twice, fails, and keeps the files. One that is mounted can't be deleted.
  rm -f /run/netns/cni-* 2>/dev/null || true
}

# Under systemd, the kubelet creates a slice for each pod, which stays until the next boot. Stopping one would kill what runs in it.
stop_pod_slices() {
  local slice
  if was_in_use /var/lib/kubelet; then return; fi
  for slice in $(systemctl list-units --no-legend --state=active 'kubepods*.slice' | grep -Eo '^ *kubepods[a-z0-9_-]*\.slice'); do
    grep -qsF "/$slice" /proc/[0-9]*/cgroup || systemctl stop "$slice" || true
  done
}

uninstall_rke2() {
  local directory is_mount_left
  stop_rke2
  # These are for the next attempt, and must not stop this one on a full disk.
  rm -rf "$OWN_DATA/artifacts" || true
  touch "$OWN_MARK" "$OWN_DATA/uninstalled" || true
  systemctl disable rke2-server rke2-agent || true
  systemctl reset-failed rke2-server rke2-agent || true
  remove_cilium
  unmount_linked_pods
  delete_runtime_state
  stop_pod_slices
  is_mount_left=false
  for directory in "${SHARED_DIRECTORIES[@]}" /etc/rancher/rke2 "$RKE2_DATA"; do
    if was_in_use "$directory"; then
      notes+=("$directory stays, because it was in use before the cluster")
    else
      delete_directory "$directory" || left+=("$directory")
    fi
  done
  if "$is_mount_left"; then left+=("mounts of RKE2"); fi
  # The next attempt needs the mark and rke2-killall.sh.
  if ((${#left[@]})); then return; fi
  delete_programs
  systemctl daemon-reload
  rm -f "$OWN_MARK"
  rmdir "$RKE2_DATA" /var/lib/rancher /etc/rancher /opt/cni /opt/rke2/{bin,lib/systemd/system,lib/systemd,lib,share,} 2>/dev/null || true
}
