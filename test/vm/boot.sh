#!/usr/bin/env bash
# boot.sh IMAGE DIRECTORY KERNEL_ARGUMENTS MEMORY: runs a copy of the image until standard input ends. Call it in new network and pid namespaces: that network is
# all that the guest can reach, and its server answers for the internet and for EC2's metadata service.
set -euo pipefail
image=$1
server=$(dirname "$(realpath "$0")")/outside.mjs
cd "$2"
ip link set lo up
ip address add 203.0.113.10/32 dev lo
ip address add 169.254.169.254/32 dev lo
ip tuntap add tap0 mode tap
ip address add 10.1.0.1/24 dev tap0
ip link set tap0 up
"$NODE" "$server" &

mkfs.ext4 -q -d payload payload.img 2G
qemu-img create -q -f qcow2 -F raw -b "$image/disk.img" disk.qcow2
# Westmere has no AVX, which is slow to emulate. The guest has one processor, because with QEMU 7.2 a second one may still run code that
# the kernel has just patched, and the kernel panics with "Oops: int3".
qemu-system-x86_64 -accel tcg,tb-size=1024 -machine q35 -cpu Westmere -smp 1 -m "$4" \
  -kernel "$image/vmlinuz" -initrd "$image/initrd" -append "root=/dev/vda rw console=ttyS0 net.ifnames=0 mitigations=off systemd.show_status=0 systemd.mask=user@.service systemd.mask=getty.target $3" \
  -drive file=disk.qcow2,if=virtio,cache=unsafe -drive file=payload.img,format=raw,if=virtio,cache=unsafe -device virtio-rng-pci \
  -nic tap,ifname=tap0,script=no,downscript=no,model=virtio-net-pci -vga none -display none -serial file:console.log </dev/null &
exec 3<&0
cat <&3 >/dev/null &
wait -n
