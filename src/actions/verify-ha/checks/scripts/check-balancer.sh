# Tests the load balancer from a node: every address, TLS with its DNS name, and how many servers answer.
source lib/json.sh
: "${BALANCER:?}" "${ADDRESSES?}" "${SERVERS:?}" "${CONNECTIONS:?}"

ca=$RKE2_DATA/agent/server-ca.crt
[[ -r $ca ]] || ca=$RKE2_DATA/server/tls/server-ca.crt
dir=$(mktemp -d)
trap 'on_exit; rm -rf "$dir"' EXIT

# Tests each address separately: with the DNS name, one good answer would hide a dead zone.
if [[ $ADDRESSES ]]; then
  read -ra addresses <<<"$ADDRESSES"
else
  mapfile -t addresses < <(getent ahostsv4 "$BALANCER" | awk '{print $1}' | sort -u)
fi

# status IP PORT PATH [CURL-ARGUMENT…]: the HTTP status over verified TLS, 000 if there was no answer
status() {
  curl --noproxy '*' -sS -m 5 -o /dev/null -w '%{http_code}' --cacert "$ca" "${@:4}" --resolve "$BALANCER:$2:$1" \
    "https://$BALANCER:$2$3" >"$dir/$1.$2" 2>>"$dir/$1.error" || true
}
# Without a certificate the API server returns 401, even without a quorum. Every node has its kubelet's.
own=(--cert "$RKE2_DATA/agent/client-kubelet.crt" --key "$RKE2_DATA/agent/client-kubelet.key")
for ip in "${addresses[@]}"; do
  status "$ip" 6443 /readyz "${own[@]}" &
  status "$ip" 9345 /ping &
done
wait

results=()
for ip in "${addresses[@]}"; do
  # The first line has the cause. After a certificate error, a paragraph of general advice follows.
  error=$(head -n 1 "$dir/$ip.error")
  # JSON has no number 000.
  api=$((10#$(<"$dir/$ip.6443")))
  supervisor=$((10#$(<"$dir/$ip.9345")))
  results+=("$(printf '{"ip":"%s","api":%d,"supervisor":%d,"error":%s}' \
    "$ip" "$api" "$supervisor" "$(json_string "${error:0:200}")")")
done

# Counts servers by their certificates: each has its own.
declare -A certificates=()
connections=0 refused=0
while ((${#addresses[@]} && connections < CONNECTIONS && ${#certificates[@]} < SERVERS)); do
  ip=${addresses[connections % ${#addresses[@]}]}
  connections=$((connections + 1))
  # Without -CAfile, openssl parses all public CAs for each connection.
  shown=$(timeout 5 openssl s_client -CAfile "$ca" -connect "$ip:6443" -servername "$BALANCER" </dev/null 2>/dev/null) || true
  certificate=${shown#*-----BEGIN CERTIFICATE-----}
  if [[ $certificate != "$shown" ]]; then
    certificates[${certificate%%-----END*}]=1
  else
    refused=$((refused + 1))
  fi
done

IFS=,
printf '{"from":%s,"addresses":[%s],"connections":%d,"refused":%d,"certificates":%d,"end":true}\n' \
  "$(json_string "$(hostname)")" "${results[*]}" "$connections" "$refused" "${#certificates[@]}" >&3
