# Distinguishes the RKE2 that our scripts installed from one that the machine's owner installed.
# shellcheck source=src/migrations/unmarked-rke2.sh
source lib/unmarked-rke2.sh

# The mark lies among RKE2's data, so it ends with that data, and never vouches for an RKE2 that is installed later.
# It lists the shared directories that were in use before.
OWN_MARK=$RKE2_DATA/installed-by-rke2-action
# RKE2 writes to these, and so may other container systems.
SHARED_DIRECTORIES=(/etc/cni /opt/cni/bin /etc/rancher/node /var/lib/cni /var/lib/kubelet /var/log/pods /var/log/containers)

is_used() { [ "$(ls -A "$1" 2>/dev/null)" ]; }

has_own_rke2() { [ -e "$OWN_MARK" ] || has_unmarked_rke2; }

has_other_rke2() {
  ! has_own_rke2 && { command -v rke2 >/dev/null || [ -d "$RKE2_DATA/server/db" ] || [ -d "$RKE2_DATA/agent/containerd" ]; }
}

# An EC2 instance is ours as a whole, with all that its image has.
is_users_machine() { [[ ${AWS_SSM_INSTANCE_ID:-} = mi-* ]]; }

refuse_other_rke2() {
  if is_users_machine && has_other_rke2; then
    fail "nothing shows that rke2-action installed the RKE2 on this machine, so it was not changed. If it does belong to this cluster, run this on the machine: touch $OWN_MARK"
  fi
}

# Runs before the first file of RKE2 is written, so that an interrupted installation is ours too.
mark_own_rke2() {
  local directory
  refuse_other_rke2
  if ! is_users_machine || [ -e "$OWN_MARK" ]; then return; fi
  if has_own_rke2; then
    touch "$OWN_MARK"
    return
  fi
  # The owner may have uninstalled our RKE2 by hand.
  rm -f "$OWN_DATA"/{installed,uninstalled}
  mkdir -p "$RKE2_DATA"
  for directory in "${SHARED_DIRECTORIES[@]}"; do
    if is_used "$directory"; then echo "$directory"; fi
  done >"$OWN_MARK.$$"
  mv "$OWN_MARK.$$" "$OWN_MARK"
}
