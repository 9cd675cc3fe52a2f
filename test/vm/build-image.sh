#!/usr/bin/env bash
# Builds the guest's disk, kernel and SSH key from Debian's packages: build-image.sh DIRECTORY. Needs root.
set -euo pipefail
cd "$1"
suite=trixie
# No nftables, as on a new laptop: the first start has to install it.
packages=linux-image-cloud-amd64,systemd-sysv,systemd-resolved,libpam-systemd,dbus,udev,kmod,apparmor,docker.io,docker-cli,docker-buildx
packages+=,iptables,iproute2,sudo,openssh-server,cloud-init,ca-certificates,curl,git,python3,procps,e2fsprogs,zstd,openssl,busybox-static
# Node.js needs it.
packages+=,libatomic1
# The guest has no route out, so it gets these from a repository on its own disk.
offered='nftables etcd-server etcd-client nginx libnginx-mod-stream keepalived'

# This machine's mirror, if it is a Debian.
# shellcheck disable=SC2016 # apt expands it.
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p)
# It mounts /proc and /sys below `root`. In a namespace of its own, no such mount can stay behind.
unshare --mount mmdebstrap --quiet --variant=apt --include="$packages" --dpkgopt=force-unsafe-io \
  --aptopt='Acquire::Check-Valid-Until "false"' --aptopt='Acquire::Retries "5"' \
  --customize-hook="mkdir -p \"\$1/srv/packages\" && chroot \"\$1\" apt-get -qq install -y --download-only --no-install-recommends \
    -o Dir::Cache::Archives=/srv/packages $offered" \
  "$suite" root "deb ${mirror:-http://deb.debian.org/debian} $suite main"
(cd root/srv/packages && rm -rf lock partial && apt-ftparchive packages . >Packages)
echo 'deb [trusted=yes] copy:/srv/packages ./' >root/etc/apt/sources.list

# One user for each kind of sudo. The password of `laptop` is its name.
for user in runner laptop guest; do chroot root useradd --create-home --shell /bin/bash --groups docker "$user"; done
echo laptop:laptop | chroot root chpasswd
printf '%s\n' 'runner ALL=(ALL) NOPASSWD: ALL' 'laptop ALL=(ALL) ALL' >root/etc/sudoers.d/users
ssh-keygen -q -t ed25519 -N '' -C '' -f key
install -m 644 key.pub root/etc/ssh/authorized_keys
# The host's key is outside /etc/ssh, where cloud-init and bake-image delete keys.
ssh-keygen -q -t ed25519 -N '' -C '' -f root/etc/host-key
printf '%s\n' 'AuthorizedKeysFile /etc/ssh/authorized_keys' 'HostKey /etc/host-key' >root/etc/ssh/sshd_config.d/tests.conf

echo guest >root/etc/hostname
echo '127.0.0.1 localhost guest' >root/etc/hosts
echo AWS_EC2_METADATA_DISABLED=true >>root/etc/environment
printf '%s\n' '/dev/vda / ext4 defaults 0 0' '/dev/vdb /opt ext4 defaults 0 0' >root/etc/fstab
# Node.js is outside of sudo's PATH, as with nvm.
echo PATH=/opt/node/bin:/usr/local/bin:/usr/bin:/bin >>root/etc/environment
printf '%s\n' '[Match]' Name=eth0 '[Network]' Address=10.1.0.4/24 Gateway=10.1.0.1 >root/etc/systemd/network/eth0.network
ln -sf ../run/systemd/resolve/stub-resolv.conf root/etc/resolv.conf
touch root/etc/cloud/cloud-init.disabled
chroot root systemctl -q enable systemd-networkd
# Ubuntu keeps /tmp on the disk. The timers would take the emulator's cores.
chroot root systemctl -q mask tmp.mount apt-daily.timer apt-daily-upgrade.timer fstrim.timer e2scrub_all.timer dpkg-db-backup.timer
# A hundred profiles that confine nothing would take minutes to compile.
grep -l 'flags=(unconfined)' root/etc/apparmor.d/* 2>/dev/null | xargs -r rm || true

cp root/boot/vmlinuz-* vmlinuz
cp root/boot/initrd.img-* initrd
mkfs.ext4 -q -m 0 -d root disk.img 24G
rm -rf --one-file-system root
