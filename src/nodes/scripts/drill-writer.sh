# shellcheck shell=bash
# Starts to write to the API, and to read from it, all the time: at ADDRESS, and through BALANCER if there is one. It ends by itself KEEP seconds
# after the run last read its results. Its ConfigMap shows other runs that a drill is running: it is younger than STALE seconds.
export KUBECONFIG=/etc/rancher/rke2/rke2.yaml
: "${RUN:?}" "${KEEP:?}" "${STALE:?}" "${CONFIG_MAP:?}" "${REQUEST_TIMEOUT:?}" "${PAUSE:?}" "${ADDRESS:?}" "${BALANCER?}" "${ADDRESSES?}" "${LEASES:?}" "${HOLDER:?}" "${CHANGE?}"

export DIR=$OWN_DATA/drill
if [[ -s $DIR/pid && $(<"$DIR/run") == "$RUN" ]] && kill -0 "$(<"$DIR/pid")" 2>/dev/null; then
  answer '{"state":"running","end":true}'
  exit 0
fi
drill() { kubectl --request-timeout=10s -n kube-system "$1" configmap "$CONFIG_MAP" "${@:2}"; }
written=$(drill get --ignore-not-found -o 'jsonpath={.data.at}')
if ((written && $(date +%s) - written >= STALE)); then drill delete --ignore-not-found; fi
object=$(drill create --from-literal="at=$(date +%s)" --dry-run=client -o json)
if ! created=$(kubectl --request-timeout=10s create -f - <<<"$object" 2>&1); then
  [[ $created == *AlreadyExists* ]] || fail "$created"
  answer '{"state":"busy","end":true}'
  exit 0
fi
rm -rf "$DIR"
mkdir -p "$DIR"
echo "$HOLDER" >"$DIR/holder"
echo "$RUN" >"$DIR/run"
echo $(($(date +%s) + KEEP)) >"$DIR/until"

# Copies the admin's certificate from the kubeconfig to files that only root can read, so that it is not visible in argv.
python3 -IS - "$KUBECONFIG" "$DIR" <<'PYTHON'
import base64, re, sys
with open(sys.argv[1]) as file:
    text = file.read()
for key in ('certificate-authority-data', 'client-certificate-data', 'client-key-data'):
    found = re.search(key + r': *"?([A-Za-z0-9+/=]+)', text)
    with open(sys.argv[2] + '/' + key, 'wb') as file:
        file.write(base64.b64decode(found.group(1)))
PYTHON

# Without our file descriptors, or Run Command would wait for its end.
send_requests >/dev/null 2>&1 3>&-
answer '{"state":"started","end":true}'
