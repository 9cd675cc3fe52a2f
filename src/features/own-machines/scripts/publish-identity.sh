# Stores a client certificate for the load balancer's machines in Parameter Store, with its key and the servers' CA. It belongs to no group
# and no role, so it can only query whether the API is ready. Runs on a server, which has the CA's key.
source lib/parameter-store.sh
: "${PARAMETER:?}" "${TAGS:?}"
readarray -t tags <<<"$TAGS"
tls=$RKE2_DATA/server/tls
dir=$(mktemp -d)
trap 'on_exit; rm -rf "$dir"' EXIT
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=rke2-action-balancer \
  -keyout "$dir/key.pem" -out "$dir/request.pem"
# Valid for as long as the CA.
openssl x509 -req -in "$dir/request.pem" -CA "$tls/client-ca.crt" -CAkey "$tls/client-ca.key" -set_serial "0x$(openssl rand -hex 16)" \
  -days 3650 -extfile <(printf 'keyUsage=digitalSignature\nextendedKeyUsage=clientAuth\n') -out "$dir/certificate.pem"
cat "$dir/key.pem" "$dir/certificate.pem" "$tls/server-ca.crt" | parameter_store put "$PARAMETER" "${tags[@]}" ||
  fail "cannot write parameter $PARAMETER"
answer '{"published":true}'
