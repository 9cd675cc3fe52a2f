# Saves a snapshot of etcd on this server, and deletes the earlier one of the same name: RKE2 keeps all that are made on demand.
: "${NAME:?}"
# The exit code is 0 also if etcd could not write the snapshot. RKE2 then names none (k3s, pkg/etcd/snapshot.go).
saved=$(rke2 etcd-snapshot save --name "$NAME" 2>&1) || fail "$saved"
[[ $saved = *'Snapshot '*' saved'* ]] || fail "RKE2 saved no snapshot: $(journal_tail rke2-server)"
rke2 etcd-snapshot prune --name "$NAME" --snapshot-retention 1 || echo "earlier snapshots stay until the next one is saved"
answer '{"end":true}'
