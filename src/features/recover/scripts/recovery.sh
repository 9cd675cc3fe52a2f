# Takes the lock of a recovery, and has what its scripts share. Needs ask-etcd.py as `ask_etcd`.
source lib/ownership.sh
source lib/stop-rke2.sh
refuse_other_rke2
export ETCD_DATA=$RKE2_DATA/server/db/etcd
export DATABASE=$ETCD_DATA/member/snap/db
# Exists from the start of a reset until it has succeeded.
export RESETTING=$OWN_DATA/resetting
# Names of lost servers whose Nodes are still to be deleted: after the reset, etcd no longer knows them.
export GIVEN_UP=$OWN_DATA/given-up

# The lock is needed because the script of a killed run keeps running.
exec 9>"$OWN_DATA/recovery.lock"
if ! flock -w 20 9; then
  answer '{"busy":true}'
  exit
fi

is_stopped() { [[ $(systemctl is-active rke2-server || true) = @(inactive|failed) ]]; }

has_quorum() {
  # The etcd that an interrupted reset leaves behind is healthy too.
  if [ -e "$RESETTING" ] && is_stopped; then return 1; fi
  local healthy
  healthy=$(ask_etcd health) || fail 'could not determine whether etcd has a quorum'
  [ "$healthy" = true ]
}

# Containers outlive the unit, and RKE2's reset ends the old etcd only if its manifest exists (rancher/rke2, pkg/executor/staticpod/cleanup.go).
stop_member() {
  # A reboot must not bring the old member back.
  systemctl disable rke2-server
  stop_rke2
}
