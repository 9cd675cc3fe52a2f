# Sets a label on nodes from a server, because a kubelet may not set its own role label. Names those that don't exist; kubectl labels the others all the
# same.
source lib/kube.sh
source lib/try-kubectl.sh
: "${NAMES:?}" "${LABEL:?}"
read -ra names <<<"$NAMES"

label=(label node --overwrite "${names[@]}" "$LABEL")
labelled=true
first=$(kube "${label[@]}" 2>&1) || labelled=false
absent=$(sed -n 's/^Error from server (NotFound): nodes "\(.*\)" not found$/\1/p' <<<"$first")
if [ "$labelled" = false ] && [ -z "$absent" ]; then try_kubectl "${label[@]}"; fi
MISSING=${missing:-} ABSENT=$absent python3 -ISc '
import json, os
e = os.environ
print(json.dumps({"missing": e["MISSING"][:300], "absent": e["ABSENT"].split()}, separators=(",", ":")))' >&3
