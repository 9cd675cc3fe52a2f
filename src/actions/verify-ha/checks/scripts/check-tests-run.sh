# Functions that the scripts of a test run share.
: "${NAMESPACE:?}" "${POD:?}" "${ALSO=}" "${INTERRUPT=}"
source lib/kube.sh
tls=$RKE2_DATA/server/tls
as_admin=(curl --noproxy '*' -sS --cacert "$tls/server-ca.crt" --cert "$tls/client-admin.crt" --key "$tls/client-admin.key")
server=https://127.0.0.1:6443

# api METHOD PATH FILE: prints the HTTP status, 000 if there was no answer; writes the body to FILE
api() { "${as_admin[@]}" -m 20 -X "$1" -o "$3" -w '%{http_code}' "$server$2" || true; }

# Only the tests know what they have created, so they get 20 s to delete it. After a second signal they would skip that.
interrupt_tests() {
  kube --request-timeout=5s -n "$NAMESPACE" exec "$POD" -c "$POD" -- sh -c 'mkdir /tmp/results/interrupted && kill -INT -1' || return 0
  local until=$((SECONDS + 20))
  while ((SECONDS < until)) && [[ $(kube --request-timeout=5s -n "$NAMESPACE" get pod "$POD" \
    -o "jsonpath={.status.containerStatuses[?(@.name=='$POD')].state.running}") ]]; do sleep 0.5; done
}

# The role binding goes first, so the pod creates nothing meanwhile.
delete_run() {
  local path
  for path in "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/$NAMESPACE" \
    "/api/v1/namespaces/$NAMESPACE" $ALSO; do
    code=$(api DELETE "$path" /dev/null)
    # 409: it is already being deleted.
    [[ $code == 200 || $code == 202 || $code == 404 || $code == 409 ]] || return 1
  done
}
