# shellcheck shell=sh
# Run this as root on the machine. It registers the machine with AWS Systems Manager, which then installs RKE2.
set -eu
# Needs CLUSTER, REGION, ACTIVATION_ID and ACTIVATION_CODE.
# shellcheck source=src/features/own-machines/scripts/agent-keys.sh
. ./agent-keys.sh
fail() { echo "$*" >&2; exit 1; }
[ "$(id -u)" = 0 ] || fail "Run this as root."
mark=/var/lib/rke2-action/joined
registration=/var/lib/amazon/ssm/registration
snap=/snap/amazon-ssm-agent/current/amazon-ssm-agent

retry() {
  for pause in 1 2 4 8 16; do
    if "$@"; then return; fi
    sleep "$pause"
  done
  "$@"
}

find_agent() {
  if [ -x "$snap" ]; then
    agent=$snap unit=snap.amazon-ssm-agent.amazon-ssm-agent
  elif command -v amazon-ssm-agent >/dev/null; then
    agent=amazon-ssm-agent unit=amazon-ssm-agent
  else
    return 1
  fi
}

# Only signed packages. Red Hat and its relatives have no package of the agent. AWS signs one for them, with a key that changes every year: dnf
# refuses it until a person has imported the current one.
install_agent() {
  guide=https://docs.aws.amazon.com/systems-manager/latest/userguide
  if grep -q '^ID="amzn"' /etc/os-release; then
    retry dnf install -y amazon-ssm-agent
  elif command -v dnf >/dev/null; then
    arch=amd64 domain=amazonaws.com
    if [ "$(uname -m)" = aarch64 ]; then arch=arm64; fi
    case "$REGION" in cn-*) domain=$domain.cn ;; esac
    retry dnf install -y --setopt=localpkg_gpgcheck=1 "https://s3.$REGION.$domain/amazon-ssm-$REGION/latest/linux_$arch/amazon-ssm-agent.rpm" ||
      fail "The SSM agent is not installed. If its key is missing, use rpm --import: $guide/verify-agent-signature.html"
  elif command -v snap >/dev/null; then
    retry snap install amazon-ssm-agent --classic
  else
    fail "Install the SSM agent first: $guide/manually-install-ssm-agent-linux.html"
  fi
}

# Only AWS knows whether a registration still holds. An agent that starts without its keys asks for new ones.
is_accepted() {
  systemctl stop "$unit" || true
  forget_keys
  systemctl start "$unit"
  retry has_keys
}

# A function, so that no program can read the rest of this script from standard input.
main() {
  # A machine that has just left a cluster ends its registration 30 s later, which would end the new one.
  for _ in $(seq 12); do
    systemctl list-units --no-legend --state=active,activating 'rke2-action-leave.*' 2>/dev/null | grep -q leave || break
    echo "Waiting until this machine has left its former cluster."
    sleep 5
  done
  find_agent || { install_agent && find_agent; } || fail "The SSM agent's program is missing."
  find_keys
  former='' force=''
  [ ! -s $mark ] || read -r former activation <$mark
  if [ "${former:-$CLUSTER}" != "$CLUSTER" ] && [ -e "${mark%/*}/installed" ] && [ -d /var/lib/rancher/rke2/agent ]; then
    fail "This machine still has RKE2 and the data of the cluster $former. If you no longer need them, run rke2-uninstall.sh."
  fi
  # The profile is the agent's if it has temporary keys, on a machine that has been registered.
  if grep -qsF "[$profile]" "$keys" && ! { [ -e $registration ] && has_keys; }; then
    fail "The SSM agent would replace the profile $profile in $keys. Rename it, or set the agent's ShareProfile."
  fi
  # A registration that is newer than the mark is somebody else's.
  # shellcheck disable=SC3013 # dash has it.
  if [ "$former" ] && ! [ $registration -nt $mark ]; then
    if is_accepted; then
      echo "This machine has joined $former already, and keeps its role. On a copy of another machine, run $agent -register -clear first."
      [ "$former" = "$CLUSTER" ]
      exit
    fi
    echo "The SSM agent gets no keys from AWS: this machine was deregistered, has new hardware, or can't reach AWS."
    # The agent drops its registration before it asks for a new one, which the old activation may no longer grant.
    [ "$activation" = "$ACTIVATION_ID" ] || force=-y
  fi
  systemctl stop "$unit" || true
  # The agent takes the code as an argument only. The code is useless after the expiry, or when all machines have joined.
  "$agent" -register $force -code "$ACTIVATION_CODE" -id "$ACTIVATION_ID" -region "$REGION" || {
    systemctl start "$unit" || true
    fail "Not registered. Check the network, proxy and clock. If this script is used or has expired, run invite-machines for a new one. To end a registration that nothing needs, run: $agent -register -clear"
  }
  mkdir -p "${mark%/*}"
  echo "$CLUSTER $ACTIVATION_ID" >$mark
  systemctl enable "$unit" || true
  systemctl restart "$unit"
  echo "This machine has joined $CLUSTER. The cluster's next run sets it up."
}
main </dev/null
