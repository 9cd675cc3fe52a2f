# Lets a server that was taken out of etcd, as by `kubectl delete node`, join again: stops RKE2 and moves its database aside. Does nothing unless
# etcd (etcd-io/etcd, rafthttp: errMemberRemoved) or RKE2 has logged the removal. k3s does the same when it finds its file `tombstone`.
source lib/stop-rke2.sh
shopt -s nullglob
logs=(/var/log/pods/kube-system_etcd-*/etcd/*.log)
db=$RKE2_DATA/server/db

was_removed() {
  if grep -q 'member has been permanently removed' /dev/null "${logs[@]}"; then return; fi
  # RKE2 stops etcd as soon as the deletion of the Node begins, which may be before etcd learns of it (rancher/rke2, cleanupStaticPods).
  [[ ! -e $RKE2_DATA/agent/pod-manifests/etcd.yaml ]] &&
    grep -q 'Local Node deleted or removed from etcd' < <(journalctl -u rke2-server --no-pager -o cat)
}

moved=
if [[ -d $db/etcd/member ]] && was_removed; then
  # Without data, a first server that boots now would start a second cluster.
  systemctl disable rke2-server
  stop_rke2
  moved=$db/etcd-removed-$(date +%s)
  mv "$db/etcd" "$moved"
  # These logs must not make the next member look removed.
  mv --backup=numbered "${logs[@]}" "$moved/" || true
fi
answer "{\"moved\":\"$moved\"}"
