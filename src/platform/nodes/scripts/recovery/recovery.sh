# Takes the lock of a recovery, and has what its scripts share. Needs ask-etcd.py as `ask_etcd`.
source lib/ownership.sh
refuse_other_rke2
export ETCD_DATA=$RKE2_DATA/server/db/etcd
export DATABASE=$ETCD_DATA/member/snap/db
# Exists from the start of a reset until it has succeeded.
export RESETTING=$OWN_DATA/resetting
# Names of lost servers whose Nodes are still to be deleted: after the reset, etcd no longer knows them.
export GIVEN_UP=$OWN_DATA/given-up
RESET_LOG=$OWN_DATA/reset.log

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

# The processes that have a file open.
users_of() {
  local link
  while read -r link; do
    if [ "$link" -ef "$1" ]; then cut -d / -f 3 <<<"$link"; fi
  done < <(find /proc/[0-9]*/fd -lname "$1" 2>/dev/null)
}

end_users_of() {
  local signal deadline
  for signal in TERM KILL; do
    deadline=$((SECONDS + 20))
    users_of "$1" | sort -u | xargs -r kill -s "$signal" || true
    while ((SECONDS < deadline)); do
      [ "$(users_of "$1")" ] || return 0
      sleep 0.2
    done
  done
  fail "a process that uses $1 did not exit"
}

# Containers outlive the unit, and RKE2's reset ends the old etcd only if its manifest exists (rancher/rke2, pkg/executor/staticpod/cleanup.go).
stop_rke2() {
  # A reboot must not bring the old member back.
  systemctl disable rke2-server
  systemctl stop rke2-server
  end_users_of "$RESET_LOG"
  # An etcd that is killed may not have noted its last commits, and then a reset leaves members behind (etcd-io/etcd#20055).
  end_users_of "$DATABASE"
  rke2-killall.sh >/dev/null 2>&1 || fail 'rke2-killall.sh failed'
}
