# shellcheck shell=sh
# Run this as root on the machine. It registers the machine with AWS Systems Manager, which then installs RKE2.
set -eu
: "${CLUSTER:?}" "${REGION:?}" "${ACTIVATION_ID:?}" "${ACTIVATION_CODE:?}"
fail() { echo "$*" >&2; exit 1; }
[ "$(id -u)" = 0 ] || fail "Run this as root."
mark=/var/lib/rke2-action/joined
snap=/snap/amazon-ssm-agent/current/amazon-ssm-agent

retry() {
  for pause in 1 2 4 8 16; do
    if "$@"; then return; fi
    echo "Retrying in $pause s." >&2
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
  if grep -q '^ID="amzn"' /etc/os-release; then
    retry dnf install -y amazon-ssm-agent
  elif command -v dnf >/dev/null; then
    arch=amd64 domain=amazonaws.com
    if [ "$(uname -m)" = aarch64 ]; then arch=arm64; fi
    case "$REGION" in cn-*) domain=$domain.cn ;; esac
    retry dnf install -y --setopt=localpkg_gpgcheck=1 "https://s3.$REGION.$domain/amazon-ssm-$REGION/latest/linux_$arch/amazon-ssm-agent.rpm" ||
      fail "The SSM agent is not installed. If its public key is missing, import that with rpm --import, then run this again: https://docs.aws.amazon.com/systems-manager/latest/userguide/verify-agent-signature.html"
  elif command -v snap >/dev/null; then
    retry snap install amazon-ssm-agent --classic
  else
    fail "This system has no package of the SSM agent. Install it first, then run this again: https://docs.aws.amazon.com/systems-manager/latest/userguide/manually-install-ssm-agent-linux.html"
  fi
}

# A function, so that no program can read the rest of this script from standard input.
main() {
  # A machine that has just left a cluster ends its registration 30 s later, which would end the new one.
  waited=0
  while [ "$waited" -lt 60 ] && systemctl list-units --no-legend --state=active,activating 'rke2-action-leave.*' 2>/dev/null | grep -q rke2-action-leave; do
    [ "$waited" -gt 0 ] || echo "Waiting until this machine has left its former cluster."
    sleep 1
    waited=$((waited + 1))
  done
  find_agent || { install_agent && find_agent; } || fail "The SSM agent is installed, but its program is missing."
  if [ "$(cat "$mark" 2>/dev/null)" = "$CLUSTER $ACTIVATION_ID" ]; then
    systemctl restart "$unit"
    echo "This machine has joined $CLUSTER already."
    exit 0
  fi
  former=$(cut -d ' ' -f 1 "$mark" 2>/dev/null || true)
  if [ "${former:-$CLUSTER}" != "$CLUSTER" ] && [ -e "${mark%/*}/installed" ] && [ -e /usr/local/bin/rke2 ]; then
    fail "This machine still has RKE2 and the data of the cluster $former. If you no longer need them, run rke2-uninstall.sh."
  fi
  # The agent writes the keys of its role there, and renews them.
  if grep -q '^\[default\]' /root/.aws/credentials 2>/dev/null; then
    fail "The SSM agent would replace the profile default in /root/.aws/credentials. Rename that profile first."
  fi
  systemctl stop "$unit" || true
  # The agent takes the code as an argument only. The code is useless after the expiry, or when all machines have joined.
  "$agent" -register -code "$ACTIVATION_CODE" -id "$ACTIVATION_ID" -region "$REGION" || {
    systemctl start "$unit" || true
    fail "Not registered. If the activation is invalid, run invite-machines again for a new command. If this machine is registered for something else that you no longer need, run: $agent -register -clear"
  }
  mkdir -p "${mark%/*}"
  echo "$CLUSTER $ACTIVATION_ID" >"$mark"
  systemctl enable "$unit" || true
  systemctl restart "$unit"
  echo "This machine has joined $CLUSTER. The next run of the cluster installs RKE2 on it."
}
main </dev/null
