# shellcheck shell=bash
# Waits until this server is a healthy member, for at most WITHIN seconds: its API is ready, its Node has EtcdIsVoter=True, its etcd has
# a leader, and its unit is active. Each alone proves nothing: EtcdIsVoter stays True on a dead server, and etcd and the API keep running
# without the unit. Ends early if the unit keeps crashing.
# Needs other-data.sh.
: "${WITHIN:?}"
tls=$RKE2_DATA/server/tls
node=$(sed -n 's/^node-name: *//p' "$CONFIG_FILE" 2>/dev/null || true)

# With the administrator's certificate: anonymous requests always get 401, whether the server is healthy or not.
api() {
  curl -sf --max-time 4 --cacert "$tls/server-ca.crt" --cert "$tls/client-admin.crt" --key "$tls/client-admin.key" \
    "https://127.0.0.1:6443$1"
}

is_voter() {
  api "/api/v1/nodes/$node" | python3 -ISc '
import json, sys
conditions = json.load(sys.stdin)["status"].get("conditions", [])
sys.exit(not any(c["type"] == "EtcdIsVoter" and c["status"] == "True" for c in conditions))'
}

# RKE2's etcd has its JSON gateway on 2382. Without that listener it is on 2379.
members() {
  local port
  for port in 2382 2379; do
    curl -sf --max-time 4 --cacert "$tls/etcd/server-ca.crt" --cert "$tls/etcd/client.crt" --key "$tls/etcd/client.key" \
      -X POST -d '{}' "https://127.0.0.1:$port/v3/cluster/member/list" && return
  done
  echo '{}'
}

probe() {
  etcd=false readyz=false voter=false
  if curl -sf --max-time 4 http://127.0.0.1:2381/health | grep -q '"health":"true"'; then etcd=true; fi
  if [ "$etcd" = true ] && [ "$(api /readyz)" = ok ]; then readyz=true; fi
  if [ "$readyz" = true ] && is_voter; then voter=true; fi
}

read_unit_state() {
  properties=$(systemctl show -p ActiveState -p NRestarts rke2-server || true)
  unit=$(sed -n 's/^ActiveState=//p' <<<"$properties")
  restarts=$(sed -n 's/^NRestarts=//p' <<<"$properties")
}

is_up() { [ "$voter" = true ] && [ "$unit" = active ]; }

report() {
  local data=false other=false crash=
  if [ "$readyz" = false ]; then crash=$(CRI_CONFIG_FILE=$RKE2_DATA/agent/etc/crictl.yaml crashed_container || true); fi
  local tail
  tail=$(is_up || journal_tail rke2-server)
  # An answer has room for 2,500 bytes.
  if [ "$crash" ]; then tail=$(tail -c 500 <<<"$tail"); fi
  # Exists even if etcd is down, so it distinguishes a former member from an empty server.
  if [ -d "$RKE2_DATA/server/db/etcd/member" ]; then data=true; fi
  if has_other_data; then other=true; fi
  members | NODE=$node UNIT=$unit RESTARTS=${restarts:-0} DATA=$data OTHER=$other ETCD=$etcd READYZ=$readyz VOTER=$voter CRASH=$crash \
    TAIL=$tail python3 -ISc '
import json, os, sys
from urllib.parse import urlsplit
def member(m):
    peer = (m.get("peerURLs") or [""])[0]
    return {"id": str(m["ID"]), "name": m.get("name", ""), "address": urlsplit(peer).hostname or "", "learner": m.get("isLearner", False)}
e = os.environ
print(json.dumps({
    "name": e["NODE"], "unit": e["UNIT"], "restarts": int(e["RESTARTS"] or 0), "etcd": e["ETCD"] == "true",
    "crash": e["CRASH"], "readyz": e["READYZ"] == "true", "voter": e["VOTER"] == "true", "data": e["DATA"] == "true", "otherData": e["OTHER"] == "true", "tail": e["TAIL"],
    "members": [member(m) for m in json.load(sys.stdin).get("members", [])]}, separators=(",", ":"), ensure_ascii=False))' >&3
}

read_unit_state
first_restarts=${restarts:-0}
while probe; ! is_up && [ "$SECONDS" -lt "$WITHIN" ]; do
  sleep 0.5
  read_unit_state
  if [ "$((${restarts:-0} - first_restarts))" -ge 2 ]; then break; fi
done
report
