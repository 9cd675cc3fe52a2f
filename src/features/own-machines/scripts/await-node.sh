# Waits on a server until a node has renewed its lease and is Ready, for at most WITHIN seconds. Answers with how long that took, and how long ago
# its condition last changed.
: "${NODE:?}" "${WITHIN:?}"
source lib/kube.sh
read_time() { date -d "$1" +%s 2>/dev/null || echo 0; }
start=$(date +%s) back=false changed=0
while :; do
  now=$(date +%s)
  renewed=$(kube --request-timeout=5s -n kube-node-lease get lease "$NODE" -o 'jsonpath={.spec.renewTime}' || true)
  ready=$(kube --request-timeout=5s get node "$NODE" \
    -o 'jsonpath={range .status.conditions[?(@.type=="Ready")]}{.status} {.lastTransitionTime}{end}' || true)
  changed=$(read_time "${ready#* }")
  if [ "${ready%% *}" = True ] && [ "$(read_time "$renewed")" -ge "$start" ]; then
    back=true
    break
  fi
  [ $((now - start)) -lt "$WITHIN" ] || break
  sleep 0.5
done
answer "{\"back\":$back,\"seconds\":$(($(date +%s) - start)),\"changedAgo\":$(($(date +%s) - changed))}"
