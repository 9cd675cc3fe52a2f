# Starts to write to the API, and to read from it, all the time: at ADDRESS, and through BALANCER if there is one. It ends by itself KEEP seconds
# after the run last read its results. Its ConfigMap shows other runs that a drill is running: it is younger than STALE seconds.
source lib/kube.sh
: "${RUN:?}" "${KEEP:?}" "${STALE:?}" "${CONFIG_MAP:?}" "${REQUEST_TIMEOUT:?}" "${ADDRESS:?}" "${BALANCER?}" "${ADDRESSES?}" "${LEASES:?}" "${HOLDER:?}" "${CHANGE?}"

DIR=$OWN_DATA/drill
if [[ -s $DIR/pid && $(<"$DIR/run") == "$RUN" ]] && kill -0 "$(<"$DIR/pid")" 2>/dev/null; then
  answer '{"state":"running","end":true}'
  exit 0
fi
drill() { kube --request-timeout=10s -n kube-system "$1" configmap "$CONFIG_MAP" "${@:2}"; }
written=$(drill get --ignore-not-found -o 'jsonpath={.data.at}')
if ((written && $(date +%s) - written >= STALE)); then drill delete --ignore-not-found; fi
object=$(drill create --from-literal="at=$(date +%s)" --dry-run=client -o json)
if ! created=$(kube --request-timeout=10s create -f - <<<"$object" 2>&1); then
  [[ $(drill get --ignore-not-found -o name) ]] || fail "$created"
  answer '{"state":"busy","end":true}'
  exit 0
fi
rm -rf "$DIR"
mkdir -p "$DIR"
echo "$HOLDER" >"$DIR/holder"
echo "$RUN" >"$DIR/run"
echo $(($(date +%s) + KEEP)) >"$DIR/until"

send_requests
answer '{"state":"started","end":true}'
