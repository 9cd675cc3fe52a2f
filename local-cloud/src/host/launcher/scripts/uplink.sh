#!/usr/bin/env bash
# Connects a cloud's router to the internet, through this host. Runs as root and outlives the cloud, so that the host's network is
# restored however the cloud ends. If this script is killed too, the next `run` or `sweep` restores it.
#   uplink.sh run COMMAND...    runs the command in a new network namespace, whose default route is the link `uplink`.
#                               LOCAL_CLOUD_UPLINK has its address there, and the first two numbers of a /16 that is free on the host, if any
#   uplink.sh sweep
set -euo pipefail
umask 022
# All clouds of a host share the rules, which match their links by name.
prefix=rke2up
table=rke2-local-cloud
# Link-local, so that it collides with no network of the host. Each link has a /30.
range=169.254.100
# The interfaces on which forwarding was off. /run is shared by all network namespaces, and the rules are not.
record=/run/rke2-local-cloud-uplink.$(stat -Lc %i /proc/self/ns/net)
# The interfaces on which it was on before the first cloud.
routers=$record.routers
# Special-purpose ranges of RFC 6890, with the metadata services of all clouds, and Azure's platform address.
closed='0.0.0.0/8, 10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 168.63.129.16, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16, 224.0.0.0/3'
conf=/proc/sys/net/ipv4/conf

# The host's own interfaces whose forwarding has this value.
interfaces_with() {
  local file name value
  for file in "$conf"/*/forwarding; do
    name=${file#"$conf/"} name=${name%/*}
    case $name in all | default | lo | "$prefix"*) continue ;; esac
    if read -r value 2>/dev/null <"$file" && [ "$value" = "$1" ]; then echo "$name"; fi
  done
}

# Interface by interface, because a write to ip_forward resets other settings of all interfaces.
enable_forwarding() {
  local name
  [ -e "$record" ] || interfaces_with 1 >"$routers"
  interfaces_with 0 >>"$record"
  add_rules
  while read -r name; do echo 1 2>/dev/null >"$conf/$name/forwarding" || true; done <"$record"
}

# Whether another program has turned forwarding on since, as Docker does when it starts, or a VPN server. It needs ours then too.
others_forward() {
  local all default
  read -r all <"$conf/all/forwarding"
  read -r default <"$conf/default/forwarding"
  [ "$all" = 0 ] || return 0
  [ "$default" = 0 ] && [ -e "$routers" ] && grep -qvxF -f "$record" -f "$routers" < <(interfaces_with 1)
}

# Leaves forwarding to that program: our rules no longer drop its packets, and forwarding stays on after us.
hand_over() {
  [ -s "$record" ] && others_forward || return 0
  : >"$record"
  add_rules
}

# watch_host PID: until that process ends. Docker adds its chains some time after it has turned forwarding on.
watch_host() {
  local rounds=0
  exec 8<> <(:)
  while ! read -rt 1 -u 8 && [ -e "/proc/$1" ]; do
    if [ -s "$record" ] && others_forward; then locked hand_over && rounds=30; fi
    if ((rounds > 0 && rounds--)); then locked pass_iptables || true; fi
  done
}

add_rules() {
  local opened bridged
  opened=$(sort -u "$record" | sed 's/.*/"&"/' | paste -sd,)
  # With br_netfilter, what a bridge passes between its own ports comes through the chain forward too.
  # Not grep: without patterns it exits before it reads, and the broken pipe would end this script.
  bridged=$(ip -brief link show type bridge | awk -v opened="$opened" '
    index(opened, "\"" $1 "\"") { print "iifname \"" $1 "\" oifname \"" $1 "\" accept" }')
  nft -f - <<RULES
add table ip $table
delete table ip $table
table ip $table {
  chain input {
    type filter hook input priority filter - 10
    iifname "$prefix*" ct direction reply accept
    iifname "$prefix*" drop
  }
  chain forward {
    type filter hook forward priority filter - 10
    iifname "$prefix*" ip daddr { $closed } drop
    oifname "$prefix*" ct state != { established, related } drop
    # Machines have EC2's MTU of 9001.
    iifname "$prefix*" tcp flags syn tcp option maxseg size set rt mtu
    oifname "$prefix*" tcp flags syn tcp option maxseg size set rt mtu
    $bridged
    # The host does not become a router for its other networks.
    ${opened:+iifname { $opened \} oifname != \"$prefix*\" drop}
  }
  chain postrouting {
    type nat hook postrouting priority srcnat
    ip saddr $range.0/24 oifname != "$prefix*" masquerade
  }
}
RULES
}

# Docker drops what is forwarded for others, and a packet that one table drops can't be accepted by another
# (docs.docker.com, "Docker with iptables").
pass_iptables() {
  local chain=DOCKER-USER side
  if ! iptables -w -S "$chain" &>/dev/null; then
    chain=FORWARD
    [[ $(iptables -w -S "$chain" 2>/dev/null) == *'-P FORWARD DROP'* ]] || return 0
  fi
  for side in -i -o; do
    iptables -w -C "$chain" "$side" "$prefix+" -j ACCEPT 2>/dev/null || iptables -w -I "$chain" "$side" "$prefix+" -j ACCEPT
  done
}

# The first two numbers of a /16 in which the host has no address, route or name server, and no other cloud has its machines. AWS's default
# comes first. Routes for more than a /8 only stand for the default route, as those of a VPN do.
find_free_network() {
  local network known
  known=$(ip -o link; cat /etc/resolv.conf /run/systemd/resolve/resolv.conf 2>/dev/null || true)
  for network in 172.{31..24} 10.{231..239}; do
    if [[ $known == *[[:space:]]"$network."* || $(ip -4 route show table all root "$network.0.0/16") ]]; then continue; fi
    if [[ ! $(ip -4 route show table all match "$network.0.0/16") =~ /([89]|1[0-6])\  ]]; then
      echo "$network"
      return
    fi
  done
}

# connect LINK PID: links the host to the network namespace of a process. Prints the value of LOCAL_CLOUD_UPLINK.
connect() {
  local link=$1 pid=$2 taken first network
  sweep
  enable_forwarding
  pass_iptables
  taken=$(ip -o -4 address)
  for ((first = 1; first < 256; first += 4)); do [[ $taken == *" $range.$first/"* ]] || break; done
  # With a smaller MTU than the machines have, large UDP replies of Services are lost.
  ip link add "$link" mtu 9001 type veth peer name uplink mtu 9001 netns "$pid"
  [ ! -e "/proc/sys/net/ipv6/conf/$link" ] || echo 1 >"/proc/sys/net/ipv6/conf/$link/disable_ipv6"
  echo 1 >"$conf/$link/forwarding"
  ip address add "$range.$first/30" dev "$link"
  ip link set "$link" up
  nsenter --target "$pid" --net ip -batch - <<ROUTER
address add $range.$((first + 1))/30 dev uplink
link set uplink up
route add default via $range.$first
ROUTER
  network=$(find_free_network)
  # The alias reserves the network as long as the link exists.
  [ -z "$network" ] || ip link set "$link" alias "$network.0.0/16"
  echo "$range.$((first + 1)) $network"
}

# Restores the host's network once no cloud has a link.
sweep() {
  local chain side name
  [ -e "$record" ] && [[ $(ip -o link) != *": $prefix"* ]] || return 0
  if ! others_forward; then
    while read -r name; do echo 0 2>/dev/null >"$conf/$name/forwarding" || true; done <"$record"
  fi
  for chain in DOCKER-USER FORWARD; do
    for side in -i -o; do iptables -w -D "$chain" "$side" "$prefix+" -j ACCEPT 2>/dev/null || true; done
  done
  nft delete table ip "$table" 2>/dev/null || true
  # The record stays as long as the rules do, so that they are reported, and the next start tries again.
  [[ $(nft list tables; iptables -w -S 2>/dev/null) != *@("$table"|"$prefix+")* ]] || return 0
  rm -f "$record" "$routers"
}

locked() {
  # Lock the directory itself: a lock file would be left behind.
  exec 9</run
  flock 9
  "$@"
  exec 9<&-
}

# With the lock, so that it is not stopped between two rules.
stop_watching() {
  locked kill $! 2>/dev/null || true
  wait $! || true
}

case $1 in
  run)
    # Signals must not end this script before the cloud; child processes get the default handlers.
    trap : INT TERM HUP PIPE
    # The kernel would remove the link by itself, but only some time after the cloud's last process.
    trap 'stop_watching; ip link delete "$prefix$$" 2>/dev/null || true; locked sweep' EXIT
    watch_host $$ </dev/null &>/dev/null &
    unshare --net bash "$0" enter $$ "${@:2}"
    ;;
  enter)
    LOCAL_CLOUD_UPLINK=$(nsenter --target "$2" --net bash "$0" connect "$prefix$2" $$)
    export LOCAL_CLOUD_UPLINK
    exec "${@:3}"
    ;;
  connect) locked connect "${@:2}" ;;
  sweep) locked sweep ;;
esac
