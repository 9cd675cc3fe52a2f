# Saves a snapshot of etcd on this server, and deletes the earlier one of the same name: RKE2 keeps all that are made on demand.
: "${NAME:?}"
rke2 etcd-snapshot save --name "$NAME"
rke2 etcd-snapshot prune --name "$NAME" --snapshot-retention 1 || echo "earlier snapshots stay until the next one is saved"
answer '{"end":true}'
