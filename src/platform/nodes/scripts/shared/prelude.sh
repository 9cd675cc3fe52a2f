#!/usr/bin/env bash
# Included before every node script. The SSM agent sets no HOME, a short PATH and an arbitrary working directory. Normal output goes to a log
# on the node. Only `answer` (file descriptor 3) is returned to the caller, which gets the first 2,500 bytes.
set -euo pipefail
export HOME=/root
# RKE2 comes first: Docker installs another ctr and containerd.
export PATH="/var/lib/rancher/rke2/bin:${PATH:+$PATH:}/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/rke2/bin"
umask 077
cd /

export RKE2_DATA=/var/lib/rancher/rke2
export CRI_CONFIG_FILE=$RKE2_DATA/agent/etc/crictl.yaml
export CONFIG_FILE=/etc/rancher/rke2/config.yaml
export OWN_DATA=/var/lib/rke2-action
# Otherwise kubectl leaves its cache in the home directory of root.
export KUBECACHEDIR=$OWN_DATA/kubectl
LOG_FILE=/var/log/rke2-action.log
: "${SCRIPT:?}"

[[ -d $OWN_DATA ]] || mkdir -p "$OWN_DATA"
exec 3>&1 1>>"$LOG_FILE" 2>&1
TZ=UTC printf -v LOG_START '%(%FT%TZ)T %s %d' -1 "$SCRIPT" "$$"
printf '%s\n' "$LOG_START"

# On Ubuntu the SSM agent is a snap. Its AppArmor profile allows everything, but containers refuse signals from it.
if { read -r AGENT_PROFILE </proc/self/attr/apparmor/current || read -r AGENT_PROFILE </proc/self/attr/current; } 2>/dev/null &&
  [[ $AGENT_PROFILE = snap.amazon-ssm-agent.* ]]; then
  printf 'changeprofile unconfined' >/proc/self/attr/apparmor/current || printf 'changeprofile unconfined' >/proc/self/attr/current || true
fi

answer() { printf '%s\n' "$1" >&3; }

fail() {
  printf '%s\n' "$*"
  exit 1
}

# The end of a unit's journal, short enough for an answer. Why the kubelet exited is only in its own log.
journal_tail() {
  local tail
  tail=$(journalctl -u "$1" --no-pager -n 12 -o cat 2>/dev/null | cut -c 1-280 | tac | awk '(size += length + 1) <= 1400' | tac || true)
  if [[ $tail = *'Kubelet exited'* ]]; then
    grep -aE '^(E[0-9]|Error:)| E ' "$RKE2_DATA/agent/logs/kubelet.log" | tail -n 1 | cut -c 1-600 || true
  fi
  printf '%s\n' "$tail"
}

# A failed script returns the end of its log, so that users don't have to log in to the node.
on_exit() {
  local code=$?
  if ((code)); then sed "0,/^$LOG_START\$/d" "$LOG_FILE" | tail -n 25 | tail -c 1800 >&3; fi
}
trap on_exit EXIT
