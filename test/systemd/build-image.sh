#!/usr/bin/env bash
# Builds the file system of a machine from Debian's packages: build-image.sh DIRECTORY. Needs root.
set -euo pipefail
cd "$1"
# The systemd of Debian 12 runs on hosts with either version of cgroups. Debian's containerd runs the bystander.
packages=systemd-sysv,dbus,python3,curl,ca-certificates,iptables,iproute2,procps,openssl,zstd,containerd,busybox-static

# This machine's mirror, if it is a Debian.
# shellcheck disable=SC2016 # apt expands it.
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p)
# It mounts /proc and /sys below `root`. In a namespace of its own, no such mount can stay behind.
unshare --mount mmdebstrap --quiet --variant=apt --include="$packages" --dpkgopt=force-unsafe-io \
  --aptopt='Acquire::Check-Valid-Until "false"' --aptopt='Acquire::Retries "5"' \
  bookworm root "deb ${mirror:-http://deb.debian.org/debian} bookworm main"

chroot root systemctl -q enable systemd-networkd
chroot root systemctl -q mask console-getty.service apt-daily.timer apt-daily-upgrade.timer fstrim.timer e2scrub_all.timer systemd-binfmt.service
# As with Docker. Its plugin for Kubernetes would create /etc/cni, and count as another container system.
echo 'disabled_plugins = ["cri"]' >root/etc/containerd/config.toml
rm -f root/etc/machine-id root/etc/hostname
touch root/etc/machine-id
echo 'nameserver 192.168.77.1' >root/etc/resolv.conf
echo 'ReadKMsg=no' >>root/etc/systemd/journald.conf
install -D root/bin/busybox root/srv/bystander/busybox
touch complete
