#!/usr/bin/env bash
# Runs once, in the cloud's own mount and network namespaces: sets up the VPC's router and the file layers that all machines share.
set -euo pipefail
: "${STORE:?}" "${NODE:?}" "${KUBECTL?}" "${HELM?}" "${ETCD?}" "${ETCDCTL?}" "${KUBERNETES?}" "${DEVICES?}" "${SITE_PROGRAMS?}" "${HIDDEN?}" "${UPLINK?}" "${RESOLVER_IN_VPC?}"

# Appears in every machine as /opt/local-cloud. The caller has already written scripts and settings there.
programs=$STORE/programs
bind_program() {
  [ -n "$1" ] || return 0
  : >"$programs/$2"
  mount --bind "$1" "$programs/$2"
}
bind_program "$NODE" node
bind_program "$KUBECTL" kubectl
bind_program "$HELM" helm
bind_program "$ETCD" etcd
bind_program "$ETCDCTL" etcdctl
while read -r minor directory; do
  [ -n "$directory" ] || continue
  mkdir -p "$programs/kubernetes/$minor"
  mount --bind "$directory" "$programs/kubernetes/$minor"
done <<<"$KUBERNETES"

# Laid over /usr of the machines of a site.
mkdir -p "$STORE/site"
[ -z "$SITE_PROGRAMS" ] || mount --bind "$SITE_PROGRAMS" "$STORE/site"

# Device nodes can't be created in a user namespace, but they can be bind-mounted.
mkdir -p "$STORE/dev/net"
for device in null zero full random urandom tty net/tun $DEVICES; do
  [ -e "/dev/$device" ] || continue
  : >"$STORE/dev/$device"
  mount --bind "/dev/$device" "$STORE/dev/$device"
done
mkdir -p "$STORE/dev/pts" "$STORE/dev/shm"
ln -sf /proc/self/fd "$STORE/dev/fd"
ln -sf /proc/self/fd/0 "$STORE/dev/stdin"
ln -sf /proc/self/fd/1 "$STORE/dev/stdout"
ln -sf /proc/self/fd/2 "$STORE/dev/stderr"
ln -sf pts/ptmx "$STORE/dev/ptmx"

# Layer above the host's /etc: a character device 0/0 is an overlayfs whiteout, which hides these files from machines.
mkdir -p "$STORE/etc"
for name in rancher systemd cni kubernetes docker containers ssh cron.d cron.daily default/rke2-server default/rke2-agent; do
  [ -e "/etc/$name" ] || continue
  mkdir -p "$STORE/etc/$(dirname "$name")"
  mknod "$STORE/etc/$name" c 0 0
done
[ ! -d "$STORE/site/etc" ] || cp -R "$STORE/site/etc/." "$STORE/etc"

# RKE2 loads br_netfilter, which Cilium doesn't need. It would send the traffic of all bridges of the host, such as those of virtual
# machines, through the host's firewall.
mkdir -p "$STORE/etc/modprobe.d"
echo 'install br_netfilter /bin/true' >"$STORE/etc/modprobe.d/local-cloud.conf"

for name in $HIDDEN; do
  [ ! -e "/usr/bin/$name" ] || mknod "$STORE/usr/bin/$name" c 0 0
done

ip link set lo up
echo 1 >/proc/sys/net/ipv4/ip_forward
# The router answers ARP for every address of the VPC, and drops packets with spoofed source addresses.
echo 1 >/proc/sys/net/ipv4/conf/all/proxy_arp
echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter
# Packets to an address without a running machine are dropped, so that callers time out as on AWS. VPCs
# use these address ranges.
ip -batch - <<SINK
addr add 169.254.169.249/32 dev lo
addr add 169.254.169.250/32 dev lo
addr add 169.254.169.251/32 dev lo
addr add 169.254.169.253/32 dev lo
addr add 169.254.169.254/32 dev lo
link add sink type veth peer name sink-end
link set sink arp off
link set sink up
link set sink-end up
route add 10.0.0.0/8 dev sink
route add 172.16.0.0/12 dev sink
route add 192.168.0.0/16 dev sink
SINK

# The resolver also answers where it does on AWS, at the third address of the VPC's /16.
[ -z "$RESOLVER_IN_VPC" ] || nft -f - <<RULES
table ip resolver {
  chain resolver {
    type nat hook prerouting priority dstnat
    ip daddr { 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16 } ip daddr & 0.0.255.255 == 0.0.0.2 meta l4proto { tcp, udp } th dport 53 dnat to 169.254.169.253
  }
}
RULES

# The host knows only the router's address.
[ -z "$UPLINK" ] || nft -f - <<RULES
table ip uplink {
  chain source {
    type nat hook postrouting priority srcnat
    oifname "uplink" masquerade
  }
}
RULES
