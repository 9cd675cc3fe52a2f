#!/usr/bin/env bash
# The first process of a machine under systemd-nspawn. Gives it what a kubelet needs, and becomes systemd.
set -euo pipefail

# These are the machine's own groups. On v1, systemd-nspawn mounts their controllers read-only.
for hierarchy in $(findmnt -rn -t cgroup -o TARGET); do mount -o remount,bind,rw "$hierarchy"; done

# The kubelet wants to set these. The machine gets copies, because they would change the host.
mkdir /run/sysctl
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  copy=/run/sysctl/${setting//[\/=]/-}
  echo "${setting#*=}" >"$copy"
  mount --bind "$copy" "/proc/sys/${setting%=*}"
done

# The kubelet does not start without a kernel log, and must not read the host's.
ln -sf /dev/null /dev/kmsg

# systemd-nspawn leaves out this directory of sysfs.
if [ ! -d /sys/fs/bpf ]; then
  mount -o remount,bind,rw /sys
  mkdir /sys/fs/bpf
  mount -o remount,bind,ro /sys
fi
mount -t bpf bpf /sys/fs/bpf

# In a container, systemd leaves this to its manager.
mount --make-rshared /
exec /lib/systemd/systemd
