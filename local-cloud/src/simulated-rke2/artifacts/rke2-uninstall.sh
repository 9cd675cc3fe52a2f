#!/bin/sh
# Removes RKE2 and its data from this machine.
set -ex
[ "$(id -u)" -eq 0 ] || exec sudo "$0" "$@"

bin=$(dirname "$(readlink -f "$0")")
prefix=$(dirname "$bin")
"$bin/rke2-killall.sh"
systemctl disable rke2-server || true
systemctl disable rke2-agent || true
for directory in "$prefix/lib/systemd/system" /etc/systemd/system; do
  # Others' units with such a name too, as the real one does.
  find "$directory" \( -name 'rke2-*.service' -o -name 'rke2-*.env' \) -delete
done
systemctl daemon-reload || true
rm -rf /etc/rancher/rke2 /etc/rancher/node /etc/cni /opt/cni/bin /var/lib/cni /var/lib/rancher/rke2 /var/lib/kubelet /var/log/pods /var/log/containers
rm -rf "$prefix/share/rke2"
rm -f "$bin/rke2" "$bin/rke2-killall.sh" "$bin/rke2-uninstall.sh"
