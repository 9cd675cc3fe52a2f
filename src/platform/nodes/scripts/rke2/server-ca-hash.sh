# The SHA-256 hash of the cluster's CA, which is part of a full token and lets nodes verify the server. It is not secret. Waits for the CA for at
# most WITHIN seconds. RKE2 writes the token after it.
: "${WITHIN:?}"
ca=$RKE2_DATA/server/tls/server-ca.crt
until [ -s "$ca" ] && [ -s "$RKE2_DATA/server/token" ]; do
  if [ "$SECONDS" -ge "$WITHIN" ]; then
    answer '{"hash":""}'
    exit
  fi
  sleep 0.2
done
answer "{\"hash\":\"$(sha256sum "$ca" | cut -d ' ' -f 1)\"}"
