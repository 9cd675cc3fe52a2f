# Checks whether this machine can use the floating address: whether it is in its network, and who has it now. Changes nothing.
: "${FLOATING:?}" "${PEERS?}"

# The hardware address that answers for an address in this network; empty if none does. ARP works through every firewall, and asks a second
# time after a second.
hardware_address() {
  local state
  (echo >"/dev/udp/$1/9") 2>/dev/null || true
  for _ in {1..15}; do
    state=$(ip -4 neighbor show to "$1")
    case "$state" in
      *lladdr*) sed -E 's/.* lladdr ([^ ]+).*/\1/' <<<"$state" && return ;;
      *FAILED*) return ;;
    esac
    sleep 0.1
  done
}

holder='' connected=false
case "$(ip -4 route get "$FLOATING" 2>/dev/null || true)" in
  local*)
    connected=true
    # After the first run the pair itself holds it.
    if [ "$(systemctl is-active rke2-action-keepalived || true)" != active ]; then holder="this machine"; fi
    ;;
  *' via '* | '') ;;
  *)
    connected=true
    ip neighbor flush to "$FLOATING" 2>/dev/null || true
    holder=$(hardware_address "$FLOATING")
    for peer in $PEERS; do
      if [ "$(ip -o -4 address show to "$peer")" ]; then continue; fi
      if [ "$holder" ] && [ "$holder" = "$(hardware_address "$peer")" ]; then holder=''; fi
    done
    ;;
esac
answer "{\"connected\":$connected,\"holder\":\"$holder\"}"
