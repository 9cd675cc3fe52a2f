# shellcheck shell=bash
# Calls etcd on this server. RKE2's etcd has its JSON gateway on 2382; without that listener it is on 2379. Ids have 64 bits, so they are strings.

# etcd_call PATH BODY: prints the answer. Fails if etcd refuses, with its reason in the log.
etcd_call() {
  local port answer tls=$RKE2_DATA/server/tls/etcd
  for port in 2382 2379; do
    answer=$(curl -sS --max-time "${ETCD_SECONDS:-20}" --cacert "$tls/server-ca.crt" --cert "$tls/client.crt" --key "$tls/client.key" \
      -X POST -d "$2" "https://127.0.0.1:$port/v3/$1") || continue
    if [[ $answer != *'"error"'* ]]; then
      printf '%s\n' "$answer"
      return
    fi
    printf 'etcd refused %s: %s\n' "$1" "$answer" >&2
    return 1
  done
  return 1
}

# The members of etcd, a line for each: id, address, voter or learner, name
etcd_members() {
  etcd_call cluster/member/list '{}' | python3 -ISc '
import json, sys
from urllib.parse import urlsplit
for member in json.load(sys.stdin)["members"]:
    address = urlsplit((member.get("peerURLs") or [""])[0]).hostname
    print(member["ID"], address, "learner" if member.get("isLearner") else "voter", member.get("name") or "-")'
}

# The ids of the member that leads, 0 if there is none, and of the one on this server
etcd_leader() {
  etcd_call maintenance/status '{}' | python3 -ISc '
import json, sys
status = json.load(sys.stdin)
print(status.get("leader") or 0, status["header"]["member_id"])'
}
