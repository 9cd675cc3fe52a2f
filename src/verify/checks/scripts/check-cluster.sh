# Reads nodes, leases (twice) and Cilium's rollout from the API, and asks Hubble's relay for flows. The data is reduced here, as 6 nodes already have 60 kB.
: "${LEASES:?}" "${EXPECTED:?}" "${AT_ONCE=}"
tls=$RKE2_DATA/server/tls

dir=$(mktemp -d)
trap 'on_exit; rm -rf "$dir"' EXIT

# get 'NAME PATH'…: over one connection. A missing object becomes an empty file.
get() {
  local question code codes urls=()
  for question; do urls+=(-o "$dir/${question%% *}" "https://127.0.0.1:6443${question#* }"); done
  mapfile -t codes < <(curl -sS -m 8 -w '%{http_code}\n' --cacert "$tls/server-ca.crt" --cert "$tls/client-admin.crt" \
    --key "$tls/client-admin.key" "${urls[@]}")
  for question; do
    code=${codes[0]:-000}
    codes=("${codes[@]:1}")
    case $code in
      200) ;;
      404) : >"$dir/${question%% *}" ;;
      *) fail "${question#* }: HTTP $code $(head -c 200 "$dir/${question%% *}")" ;;
    esac
  done
}

# Not %3N: the date of uutils 0.8 ignores that width.
first_at=$(($(date +%s%N) / 1000000))
# Nodes come first, so that an API without a quorum takes one timeout, not one for each object.
get 'nodes /api/v1/nodes'
get 'leases /apis/coordination.k8s.io/v1/leases' \
  'daemonset /apis/apps/v1/namespaces/kube-system/daemonsets/cilium' \
  'operator /apis/apps/v1/namespaces/kube-system/deployments/cilium-operator' \
  'config /api/v1/namespaces/kube-system/configmaps/cilium-config' \
  'pods /api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dcilium' \
  'operators /api/v1/namespaces/kube-system/pods?labelSelector=io.cilium%2Fapp%3Doperator' \
  'ingress-classes /apis/networking.k8s.io/v1/ingressclasses' \
  'relays /api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dhubble-relay'

# Connects to a pod of the relay, as nodes may not resolve names of Services. Cilium's container on this server has the client. The chart's own
# setting for the relay is plain gRPC. crictl exec outlives SIGTERM while the relay hangs.
ask_relay() {
  local agent relay flags
  export CRI_CONFIG_FILE=$RKE2_DATA/agent/etc/crictl.yaml
  [[ $(<"$dir/relays") =~ \"podIP\":\ *\"([^\"]+)\" ]] || return 0
  relay=${BASH_REMATCH[1]}:4245
  agent=$(crictl ps --label io.kubernetes.container.name=cilium-agent --state Running --quiet 2>"$dir/relay-error" | head -n 1)
  for flags in '' '--tls --tls-allow-insecure'; do
    # shellcheck disable=SC2086 # several flags
    if timeout -s KILL 8 crictl exec "$agent" hubble status --server "$relay" $flags -o json >"$dir/relay" 2>"$dir/relay-error"; then
      timeout -s KILL 8 crictl exec "$agent" hubble observe --server "$relay" $flags --last 1 -o json >"$dir/flow" 2>"$dir/relay-error"
      return
    fi
  done
}

# Whether each of LEASES was renewed since the first reading, or had enough time for it. Kubernetes' leaders give up after two thirds of
# the lease duration (10 of 15 s), and may need several attempts with a busy API server.
renewed() {
  DIR="$dir" WAITED="$1" python3 -ISc '
import json, os
def specs(name):
    with open(os.path.join(os.environ["DIR"], name)) as file:
        leases = json.load(file)["items"]
    return {l["metadata"]["name"]: l["spec"] for l in leases if l["metadata"]["namespace"] == "kube-system"}
first, again = specs("leases"), specs("leases-again")
waited = int(os.environ["WAITED"])
def awaited(name):
    then, now = first.get(name, {}), again.get(name, {})
    return then.get("renewTime") == now.get("renewTime") and waited < then.get("leaseDurationSeconds", 0) * 2 / 3
raise SystemExit(any(awaited(name) for name in os.environ["LEASES"].split()))'
}

# With AT_ONCE the caller needs neither leases nor Hubble.
if [[ $AT_ONCE ]]; then
  second_at=$first_at
  cp "$dir/leases" "$dir/leases-again"
else
  (ask_relay || true) &
  # A second reading shows whether the holders are alive.
  first_read=$SECONDS
  while
    sleep 0.4
    second_at=$(($(date +%s%N) / 1000000))
    get 'leases-again /apis/coordination.k8s.io/v1/namespaces/kube-system/leases'
    ! renewed "$((SECONDS - first_read))"
  do :; done
  wait
fi

DIR="$dir" FIRST_AT="$first_at" SECOND_AT="$second_at" report >&3
