# Lets pods be scheduled again on the nodes that drain-node.py has cordoned.
source lib/try-kubectl.sh
: "${MARK:?}"
try_kubectl get node -l "$MARK" -o name
mapfile -t marked < <(sed -n 's|^node/||p' <<<"${output:-}")
if [ "${#marked[@]}" -gt 0 ]; then
  try_kubectl uncordon "${marked[@]}"
  try_kubectl label node "${marked[@]}" "$MARK-"
fi
MISSING=${missing:-} DONE="${marked[*]}" python3 -ISc '
import json, os
e = os.environ
print(json.dumps({"missing": e["MISSING"][:300], "uncordoned": e["DONE"].split()}, separators=(",", ":")))' >&3
