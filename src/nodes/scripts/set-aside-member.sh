# shellcheck shell=bash
# Lets a server that was taken out of etcd, as by `kubectl delete node`, join again: stops RKE2 and moves its database aside. Does nothing unless
# etcd itself has logged the removal (etcd-io/etcd, rafthttp: errMemberRemoved). k3s does the same when it finds its file `tombstone`.
shopt -s nullglob
logs=(/var/log/pods/kube-system_etcd-*/etcd/*.log)
db=$RKE2_DATA/server/db
moved=
if [[ -d $db/etcd/member ]] && grep -q 'member has been permanently removed' /dev/null "${logs[@]}"; then
  # Without data, a first server that boots now would start a second cluster.
  systemctl disable rke2-server
  rke2-killall.sh
  moved=$db/etcd-removed-$(date +%s)
  mv "$db/etcd" "$moved"
  # They must not count for the next member.
  mv --backup=numbered "${logs[@]}" "$moved/" || true
fi
answer "{\"moved\":\"$moved\"}"
