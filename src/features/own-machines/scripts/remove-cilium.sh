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

# remove_rules FAMILY: those of Cilium's proxy, which its own cleanup forgets (pkg/proxy/routes.go, linux_defaults.go).
remove_rules() {
  local rules
  if ip "$1" rule del pref 9 fwmark 0x200/0xf00 lookup 2004 2>/dev/null; then ip "$1" route flush table 2004 || true; fi
  if ip "$1" rule del pref 10 fwmark 0xa00/0xf00 lookup 2005 2>/dev/null; then ip "$1" route flush table 2005 || true; fi
  # To make room for them, it has moved the kernel's rule for local addresses from 0 to 100. The machine must never be without one.
  # If there is a second, the owner had moved it before, as for a VRF.
  rules=$(ip -details "$1" rule 2>/dev/null | grep 'from all lookup local') || return 0
  grep -q '^100:.* proto kernel' <<<"$rules" || return 0
  if [[ $rules == *$'\n'* ]] || ip "$1" rule add pref 0 lookup local protocol kernel; then
    ip "$1" rule del pref 100 lookup local protocol kernel || true
  fi
}

remove_cilium() {
  local name link
  # Programs first: without the maps that they need, they drop all packets.
  remove_filters
  remove_rules -4
  remove_rules -6
  rm -rf /sys/fs/bpf/cilium || true
  rm -f /sys/fs/bpf/tc/globals/cilium_* || true
  for name in $(ip netns list 2>/dev/null | sed -n 's/^\(cilium-[^ ]*\).*/\1/p'); do ip netns delete "$name" || true; done
  # A pod's interface lasts as long as its connections try to close, which takes minutes without a network.
  for link in $(ip -o link show type veth | sed -nE 's/^[0-9]+: (lxc_health|lxc[0-9a-f]{12})@.*/\1/p'); do ip link delete "$link" || true; done
  if grep -q ' /run/cilium/cgroupv2 ' /proc/mounts; then umount /run/cilium/cgroupv2 || true; fi
  rm -rf --one-file-system /run/cilium || true
  rm -f /etc/sysctl.d/99-zzz-override_cilium.conf
}
