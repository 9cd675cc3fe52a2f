# Stores the administrator's kubeconfig, with ENDPOINT as its server, in Parameter Store.
source lib/parameter-store.sh
: "${ENDPOINT:?}" "${PARAMETER:?}" "${TAGS:?}"
readarray -t tags <<<"$TAGS"
published=$OWN_DATA/kubeconfig.sha256
source lib/kube.sh
sum=$(sed "s#https://127.0.0.1:6443#$ENDPOINT#" "$KUBECONFIG" | sha256sum)
fresh=false
# REPLACE: somebody else has changed the parameter.
if [ "${REPLACE:-}" = true ] || [ "$(cat "$published" 2>/dev/null)" != "$sum $PARAMETER" ]; then
  sed "s#https://127.0.0.1:6443#$ENDPOINT#" "$KUBECONFIG" | parameter_store put "$PARAMETER" "${tags[@]}" ||
    fail "cannot write parameter $PARAMETER"
  printf '%s' "$sum $PARAMETER" >"$published"
  fresh=true
fi
answer "{\"fresh\":$fresh}"
