# Finds the nodes with these ADDRESSES in the API, for machines that do not answer. Changes nothing.
: "${ADDRESSES:?}"
source lib/kube.sh
nodes=$(kube get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address} {.metadata.labels}{"\n"}{end}')
found=()
while read -r name address labels; do
  [[ " $ADDRESSES " == *" $address "* ]] || continue
  role=agent
  if [[ $labels == *node-role.kubernetes.io/control-plane* ]]; then role=server; fi
  found+=("{\"address\":\"$address\",\"name\":\"$name\",\"role\":\"$role\"}")
done <<<"$nodes"
IFS=,
answer "[${found[*]}]"
