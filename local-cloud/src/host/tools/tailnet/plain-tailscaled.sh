# shellcheck shell=bash
# Stands in for tailscaled: a VXLAN between all machines of the site, with addresses as in a tailnet. Nothing is encrypted.
set -eu
own=$(ip -o -4 address show dev eth0 | sed -n 's|.* inet \([0-9.]*\)/.*|\1|p')
ip link show tailscale0 >/dev/null 2>&1 ||
  ip link add tailscale0 type vxlan id 41 dstport 41641 group 239.255.41.41 dev eth0
ip link set tailscale0 mtu 1280
systemd-notify --ready
if [ -e /var/lib/tailscale/login ]; then tailscale up; fi
trap 'ip link del tailscale0; exit 0' TERM
echo "plain tunnel from $own"
while :; do sleep 3600 & wait; done
