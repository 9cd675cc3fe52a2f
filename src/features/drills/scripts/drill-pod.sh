# Creates the pod of a drill if it isn't there yet, and answers with the node on which it is ready, other than VICTIM, and with whether VICTIM is
# Ready. Its Deployment belongs to the ConfigMap of the drill, and is deleted with it.
source lib/kube.sh
: "${CONFIG_MAP:?}" "${DEPLOYMENT:?}" "${VICTIM?}"
system() { kube --request-timeout=10s -n kube-system "$@"; }

if [[ ! $(system get deployment "$CONFIG_MAP" --ignore-not-found -o name) ]]; then
  # The image that is on every node, from the registry that this cluster uses.
  image=$(sed -nE "s/^ *sandbox(_image)? *= *[\"']([^\"']+).*/\2/p" "$RKE2_DATA/agent/etc/containerd/config.toml" | head -n 1) || true
  owner=$(system get configmap "$CONFIG_MAP" -o 'jsonpath={.metadata.uid}')
  sed "s#IMAGE#${image:-docker.io/rancher/mirrored-pause:3.6}#; s#OWNER#$owner#" <<<"$DEPLOYMENT" | system create -f -
fi
# NODE True, one pod a line. A pod on a dead node stays until the node is back.
pods=$(system get pods -l "app=$CONFIG_MAP" \
  -o 'jsonpath={range .items[*]}{.spec.nodeName} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}')
node=$(awk -v victim="$VICTIM" '$2 == "True" && $1 != victim { print $1; exit }' <<<"$pods")
ready=
if [[ $VICTIM ]]; then
  ready=$(kube --request-timeout=10s get node "$VICTIM" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
fi
answer "{\"node\":\"$node\",\"victimReady\":\"$ready\",\"end\":true}"
