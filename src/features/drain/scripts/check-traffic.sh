# Finds out whether new connections through the load balancer still end at this server. Each API server has its own certificate.
: "${BALANCER:?}" "${ADDRESSES?}" "${CONNECTIONS:?}"

# certificate_at ADDRESS: prints nothing if the TLS handshake fails.
certificate_at() {
  local shown
  # Without a CA, openssl would parse all public ones for each connection.
  shown=$(timeout 3 openssl s_client -CAfile "$RKE2_DATA/server/tls/server-ca.crt" -connect "$1:6443" </dev/null 2>/dev/null) || true
  [[ $shown == *'-----BEGIN CERTIFICATE-----'* ]] || return 0
  shown=${shown#*-----BEGIN CERTIFICATE-----}
  printf '%s' "${shown%%-----END*}"
}

[ "$ADDRESSES" ] || ADDRESSES=$(getent ahostsv4 "$BALANCER" | awk '{print $1}' | sort -u) || fail "$BALANCER has no address"
own=$(certificate_at 127.0.0.1)
reached=false
for address in $ADDRESSES; do
  for ((made = 0; made < CONNECTIONS; made++)); do
    certificate=$(certificate_at "$address")
    # An address without an answer, such as a machine of the load balancer that is off, would cost three seconds each time.
    [ "$certificate" ] || break
    if [ "$certificate" = "$own" ]; then
      reached=true
      break 2
    fi
  done
done
answer "{\"reached\":$reached}"
