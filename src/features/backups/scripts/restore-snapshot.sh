# Restores a snapshot on the first server of a new cluster, which is started afterwards. An attempt that did not get as far as the comparison is
# discarded: no other node has joined it.
source lib/check-drop-ins.sh
source lib/prepare-machine.sh
source lib/reset-etcd.sh
source lib/stop-rke2.sh
source lib/write-config.sh
: "${SHA256:?}" "${WITHIN:?}"
home=$OWN_DATA/restore
exec 9>"$home/lock"
flock 9

if [ ! -e "$home/done" ]; then
  if [ -e "$home/begun" ]; then
    systemctl disable rke2-server || true
    stop_rke2
    rm -rf "$RKE2_DATA"/server/{db,tls,cred} "$RKE2_DATA"/agent/*.{crt,key}
  elif [ -d "$RKE2_DATA/server/db/etcd/member" ]; then
    fail 'this server already has cluster data, which a restore would overwrite'
  fi
  touch "$home/begun"
  check_drop_ins
  prepare_machine rke2-server
  write_config
  place_config
  # With etcd-s3, RKE2 would look for this path in the bucket.
  reset_etcd "$WITHIN" --cluster-reset-restore-path="$home/$SHA256" --etcd-s3=false
  if [ "$reset_fault" ]; then
    reset_tail
    stop_rke2
    fail "the snapshot was not restored: $reset_fault"
  fi
  # With the manifest of the reset's etcd left, RKE2 would begin its start with 20 s of cleanup (rancher/rke2, pkg/executor/staticpod/cleanup.go).
  stop_rke2
fi
answer '{}'
