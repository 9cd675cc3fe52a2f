# rke2-killall.sh leaves Cilium's eBPF programs in the kernel. Until the next boot they would continue to handle packets for the deleted
# cluster. Cilium's own cleanup does the same (cilium/cilium, cilium-dbg/cmd/cleanup.go).

# Newer kernels have no such filters, but links, which end with their files in /sys/fs/bpf.
remove_filters() {
  local device side priority
  for device in /sys/class/net/*; do
    for side in ingress egress; do
      for priority in $(tc filter show dev "${device##*/}" "$side" 2>/dev/null | sed -n 's/.* pref \([0-9]*\) .* cil_.*/\1/p'); do
        tc filter del dev "${device##*/}" "$side" pref "$priority" || true
      done
    done
  done
}

remove_cilium() {
  local name
  # Programs first: without the maps that they need, they drop all packets.
  remove_filters
  rm -rf /sys/fs/bpf/cilium || true
  rm -f /sys/fs/bpf/tc/globals/cilium_* || true
  for name in $(ip netns list 2>/dev/null | sed -n 's/^\(cilium-[^ ]*\).*/\1/p'); do ip netns delete "$name" || true; done
  if grep -q ' /run/cilium/cgroupv2 ' /proc/mounts; then umount /run/cilium/cgroupv2 || true; fi
  rm -rf --one-file-system /run/cilium || true
  rm -f /etc/sysctl.d/99-zzz-override_cilium.conf
}
