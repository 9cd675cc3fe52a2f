# shellcheck shell=bash
# Puts this machine behind a router of its own, as in a shop. The router is a network namespace that takes over the machine's interface and
# address, and lets nothing in unasked. To reach other sites, packets pass weak-link.py.
set -eu
: "${RELAYED:?}" "${DELAY_MS:?}" "${LOSS_PERCENT:?}"
outside=$(ip -o -4 address show dev eth0 | sed 's/.* inet \([^ ]*\) .*/\1/')
gateway=$(ip route show default | cut -d ' ' -f 3)
number=${outside%/*}
lan=172.20.${number##*.} sites=192.168.10.0/24

ip -batch - <<MACHINE
netns add router
link set eth0 netns router
link add eth0 type veth peer name lan netns router
address add $lan.2/24 dev eth0
link set eth0 up
route add default via $lan.1
MACHINE
ip -netns router -batch - <<ROUTER
address add $outside dev eth0
address add $lan.1/24 dev lan
link set eth0 mtu 1500 up
link set lan up
route add default via $gateway dev eth0 onlink
tuntap add weak mode tun
link set weak up
route add default dev weak table 9
rule add iif lan to $sites table 9
ROUTER
# Cilium gives its own MTU to the interfaces of every namespace in /run/netns (cilium/cilium, pkg/mtu/endpoint_updater.go).
touch /run/router
mount --bind /run/netns/router /run/router
ip netns delete router
router() { nsenter --net=/run/router "$@"; }
router sysctl -q net.ipv4.ip_forward=1 net.ipv4.conf.{all,weak}.rp_filter=0
# A packet is translated when it comes back from the weak link.
router nft -f - <<RULES
table ip router {
  chain before { type filter hook prerouting priority raw; iifname lan ip daddr $sites notrack; }
  chain in { type filter hook input priority 0; iifname eth0 drop; }
  chain through { type filter hook forward priority 0; }
  chain out { type nat hook postrouting priority srcnat; oifname eth0 masquerade; }
}
RULES
if [ "$RELAYED" = true ]; then router nft add rule ip router through ip daddr "$sites" udp dport != 3478 drop; fi
systemd-notify --ready
router python3 /etc/weak-link.py "$DELAY_MS" "$LOSS_PERCENT" "${number##*.}"
