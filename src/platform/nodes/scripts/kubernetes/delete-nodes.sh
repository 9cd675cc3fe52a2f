# Deletes the Nodes of deleted machines, so that new machines can use their names: RKE2 stores a password for each Node, and rejects other
# machines. The secret is deleted with the Node; a leftover one is deleted here.
source lib/try-kubectl.sh
: "${NAMES:?}" "${WITHIN:?}"
read -ra names <<<"$NAMES"

# Lists the existing ones of the given objects in `found`, with one call: usually there are none.
find_of() {
  try_kubectl "$1" "$2" get "$3" -o name
  mapfile -t found < <(grep -Fxf <(printf "$3/%s\n" "${@:4}") <<<"${output:-}")
}

# Waits for the deletion: a kubelet that registers during it would have no Node afterwards.
deleted=''
find_of -n kube-system node "${names[@]}"
if [ "${#found[@]}" -gt 0 ]; then
  try_kubectl delete "${found[@]}" --ignore-not-found --wait=false
  deleted=$(sed -n 's/^node "\(.*\)" deleted.*/\1/p' <<<"${output:-}")
  # RKE2's finalizer keeps a server's Node until its member has left etcd.
  while find_of -n kube-system node "${names[@]}" && [ -z "${missing:-}" ] && [ "${#found[@]}" -gt 0 ]; do
    if ((SECONDS >= WITHIN)); then
      missing="Kubernetes is still deleting ${found[*]#node/}"
    else
      sleep 0.5
    fi
  done
fi
find_of -n kube-system secret "${names[@]/%/.node-password.rke2}"
if [ "${#found[@]}" -gt 0 ]; then
  try_kubectl -n kube-system delete "${found[@]}" --ignore-not-found --timeout=30s
fi
# Kubernetes keeps a deleted Node's pods for up to a minute. Until then Cilium's DaemonSet would count that Node, and a new machine with its
# name would seem to have a ready agent and control plane.
try_kubectl -n kube-system get pods -o 'jsonpath={range .items[*]}{.spec.nodeName} {.metadata.name}{"\n"}{end}'
mapfile -t found < <(awk -v names=" $NAMES " 'NF == 2 && index(names, " " $1 " ") { print $2 }' <<<"${output:-}")
if [ "${#found[@]}" -gt 0 ]; then
  try_kubectl -n kube-system delete pod "${found[@]}" --force --ignore-not-found --wait=false
fi
MISSING=${missing:-} DELETED=$deleted python3 -ISc '
import json, os
e = os.environ
print(json.dumps({"missing": e["MISSING"][:300], "deleted": e["DELETED"].split()}, separators=(",", ":")))' >&3
