#!/usr/bin/env bash
# Runs as pid 1 of a machine's new namespaces, still on the cloud's file system: connects the network, mounts the
# disk, and executes the machine's init.
set -euo pipefail
: "${STORE:?}" "${DISK:?}" "${CONTROL:?}" "${LINK:?}" "${ADDRESS:?}" "${ROUTED:?}" "${GATEWAY:?}" "${MACHINE_HOSTNAME:?}" "${OVERLAY_OPTIONS?}" "${CGROUPS?}" "${SITE?}"
root=$DISK/root

# /proc is still the cloud's here, so pid 1 is in the router's network namespace.
router=/proc/1/ns/net
if [ "$ROUTED" = "$ADDRESS" ]; then
  ip link add eth0 mtu 9001 type veth peer name "$LINK" mtu 9001 netns "$router"
else
  # shellcheck source-path=SCRIPTDIR source=translate-addresses.sh
  . "$STORE/translate-addresses.sh"
fi
ip -batch - <<GUEST
link set lo up
addr add $ADDRESS/20 dev eth0
link set eth0 up
route add default via $GATEWAY dev eth0 onlink
GUEST
# The network of a site is a bridge, which its first machine creates. Machines find each other there by ARP, so an address can move from one
# to another. No packet between them passes the router, and so no firewall.
# Without an address of its own, a bridge takes the lowest of its ports: when a machine came or went, the others would lose their gateway.
prepare_site() {
  local filter=/proc/sys/net/bridge/bridge-nf-call-iptables
  ip -force -batch - <<NETWORK || true
link add site address 02:00:c0:a8:0a:01 type bridge
link set site up
ntable change name arp_cache dev site proxy_delay 0
route replace 192.168.10.0/24 dev site
NETWORK
  [ ! -e "$filter" ] || echo 0 >"$filter"
}

if [ -n "$SITE" ]; then
  export -f prepare_site
  nsenter --net="$router" bash -c prepare_site
  # A reinstalled machine keeps its hardware address.
  IFS=. read -r a b c d <<<"$ADDRESS"
  ip link set eth0 address "$(printf '02:00:%02x:%02x:%02x:%02x' "$a" "$b" "$c" "$d")"
  join_network="link set $LINK master site"
else
  join_network="ntable change name arp_cache dev $LINK proxy_delay 0
route replace $ROUTED/32 dev $LINK"
fi
nsenter --net="$router" ip -batch - <<ROUTER
link set $LINK up
$join_network
ROUTER
# Ubuntu's AppArmor confines the program. The file can't be written from a user namespace or a container.
echo "$MACHINE_HOSTNAME" 2>/dev/null >/proc/sys/kernel/hostname || hostname "$MACHINE_HOSTNAME"

mount --bind "$root" "$root"
mount -t overlay -o "lowerdir=$STORE/usr:${SITE:+$STORE/site:}/usr,upperdir=$DISK/usr,workdir=$DISK/usr.work$OVERLAY_OPTIONS" usr "$root/usr"
mount -t overlay -o "lowerdir=$STORE/etc:/etc,upperdir=$DISK/etc,workdir=$DISK/etc.work$OVERLAY_OPTIONS" etc "$root/etc"
mount --bind "$DISK/usr-local" "$root/usr/local"
mount -t proc proc "$root/proc"
mount -t sysfs -o ro sysfs "$root/sys"
if [ -n "$CGROUPS" ]; then
  # shellcheck source-path=SCRIPTDIR source=mount-cgroups.sh
  . "$STORE/mount-cgroups.sh"
fi
mount --rbind "$STORE/dev" "$root/dev"
mount -t devpts -o newinstance,ptmxmode=0666,mode=0620 devpts "$root/dev/pts"
mount -t tmpfs -o mode=1777 shm "$root/dev/shm"
mount -t tmpfs -o mode=0755 run "$root/run"
mount -t tmpfs -o mode=1777 tmp "$root/tmp"
mkdir -p "$root/run/local-cloud" "$root/run/lock"
mount --bind "$CONTROL" "$root/run/local-cloud"
mount --rbind "$STORE/programs" "$root/opt/local-cloud"

# Machines share the host's kernel, so they can only change sysctls of their own network.
mount --bind "$root/proc/sys" "$root/proc/sys"
mount --bind "$root/proc/sys/net" "$root/proc/sys/net"
mount -o remount,bind,ro "$root/proc/sys"
# The kubelet and `profile: cis` require these values (k8s.io/component-helpers/node/util/sysctl). On the host they would change how it treats
# memory, and reboot it after an oops, so each machine gets copies. Without containers they begin with the host's values, as on a new instance.
mkdir "$root/run/sysctl"
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$root/proc/sys/${setting%=*} copy=$root/run/sysctl/${setting//[\/=]/-}
  [ -e "$file" ] || continue
  if [ -n "$CGROUPS" ]; then echo "${setting#*=}"; else cat "$file"; fi >"$copy"
  mount --bind "$copy" "$file"
done
[ ! -e "$root/proc/sysrq-trigger" ] || mount --bind "$root/dev/null" "$root/proc/sysrq-trigger"
# The kernel lets a pod with `hostUsers: false` mount its /proc only if the machine has one of which nothing is covered (fs/namespace.c).
if [ -n "$CGROUPS" ]; then
  mkdir -m 0700 "$root/run/uncovered"
  mkdir "$root/run/uncovered/proc"
  mount -t proc proc "$root/run/uncovered/proc"
fi

cd "$root"
mkdir -p run/old-root
pivot_root . run/old-root
exec chroot . /usr/bin/bash /opt/local-cloud/init.sh </dev/null
