# shellcheck shell=bash
# Included by boot.sh for a machine whose VPC has the range of another one: connects it to the router through a network namespace that
# translates between the /16 of ADDRESS and that of ROUTED. Neither side notices.
: "${ADDRESS:?}" "${ROUTED:?}"
translator=$DISK/translator
: >"$translator"
unshare --net mount --bind /proc/self/ns/net "$translator"
# The machine's init inherits it, so the namespace lasts as long as the machine is on.
exec 9<"$translator"
own=${ADDRESS%.*.*} routed=${ROUTED%.*.*}

ip link add eth0 mtu 9001 type veth peer name inside mtu 9001 netns "$translator"
nsenter --net="$translator" tee /proc/sys/net/ipv4/{ip_forward,conf/inside/proxy_arp} <<<1 >/dev/null
nsenter --net="$translator" ip -batch - <<LINKS
link add outside mtu 9001 type veth peer name $LINK mtu 9001 netns ${router:?}
link set inside up
link set outside up
ntable change name arp_cache dev inside proxy_delay 0
addr add $ROUTED/32 dev outside
route add $ADDRESS/32 dev inside
route add default via $routed.${GATEWAY#*.*.} dev outside onlink
LINKS
nsenter --net="$translator" nft -f - <<RULES
table ip translate {
  chain destination {
    type nat hook prerouting priority dstnat
    iif inside ip daddr $own.0.0/16 dnat to ip daddr & 0.0.255.255 | $routed.0.0
    iif outside dnat to $ADDRESS
  }
  chain source {
    type nat hook postrouting priority srcnat
    oif outside ip saddr $ADDRESS snat to $ROUTED
    oif inside ip saddr $routed.0.0/16 snat to ip saddr & 0.0.255.255 | $own.0.0
  }
  # What was not translated would reach the other VPC.
  chain untranslated {
    type filter hook forward priority filter
    ct state invalid drop
  }
}
RULES
