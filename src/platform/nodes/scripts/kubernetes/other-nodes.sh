# Lists the Nodes that are not in NAMES. NAMES omits the common PREFIX.
source lib/try-kubectl.sh
: "${PREFIX?}" "${NAMES:?}"
try_kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}'
MISSING=${missing:-} FOUND=$([ -n "${missing:-}" ] || printf %s "${output:-}") python3 -ISc '
import json, os
e = os.environ
known = {e["PREFIX"] + name for name in e["NAMES"].split()}
found = [line.split() for line in e["FOUND"].splitlines() if line.strip()]
others = [{"name": name, "address": (addresses or [""])[0]} for name, *addresses in found if name not in known]
print(json.dumps({"missing": e["MISSING"][:300], "others": others[:200]}, separators=(",", ":")))' >&3
