# shellcheck shell=bash
# Stands in for the command of Tailscale, as far as rke2-action uses it, on the plain tunnel of tailscaled.
set -eu
login=/var/lib/tailscale/login
own=$(ip -o -4 address show dev eth0 | sed -n 's|.* inet [0-9.]*\.\([0-9]*\)/.*|100.64.0.\1|p' | head -n 1)
case "${1:-}" in
  up)
    touch "$login"
    ip address replace "$own/10" dev tailscale0
    ip link set tailscale0 up
    # As with Tailscale, these routes come before those of the table main.
    ip route replace 100.64.0.0/10 dev tailscale0 table 52
    ip rule add pref 5270 lookup 52 2>/dev/null || true
    ;;
  logout)
    rm -f "$login"
    ip address flush dev tailscale0
    ;;
  status)
    state=NeedsLogin addresses=
    if [ -e "$login" ]; then state=Running addresses="\"$own\""; fi
    printf '{"BackendState":"%s","TailscaleIPs":[%s],"Self":{"DNSName":"","Tags":["tag:plain-tunnel"]}}\n' "$state" "$addresses"
    ;;
  debug) echo '{}' ;;
  ping)
    # A connection that is refused has reached the machine too.
    address=${!#}
    if timeout 3 bash -c "exec 3<>/dev/tcp/$address/4240" 2>/dev/null || [ $? != 124 ]; then
      echo "pong from $address ($address) via $address:41641 in 1ms"
    else
      exit 1
    fi
    ;;
  *)
    echo "the plain tunnel has no: tailscale $*" >&2
    exit 1
    ;;
esac
