# Waits until this server is reached through the floating address, for at most WITHIN seconds. `error` says why it is not.
source lib/json.sh
: "${FLOATING:?}" "${WITHIN:?}"
ca=$RKE2_DATA/server/tls/server-ca.crt
own=(--cert "$RKE2_DATA/agent/client-kubelet.crt" --key "$RKE2_DATA/agent/client-kubelet.key")
fetch() { curl --noproxy '*' -sSf -m 5 -o /dev/null --cacert "$ca" "$@" 2>&1; }
while ! error=$(fetch "${own[@]}" "https://$FLOATING:6443/readyz" && fetch "https://$FLOATING:9345/ping") && ((SECONDS < WITHIN)); do sleep 0.3; done
# The first line has the cause. After a certificate error, a paragraph of general advice follows.
error=${error%%$'\n'*}
answer "{\"error\":$(json_string "${error:0:300}")}"
