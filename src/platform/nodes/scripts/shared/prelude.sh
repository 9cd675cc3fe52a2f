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
: "${SCRIPT:?}"
# See lib/proxy.sh.
# shellcheck source=/dev/null
if [[ -e $OWN_DATA/proxy.env ]]; then set -a && . "$OWN_DATA/proxy.env" && set +a; fi

# has_room DIRECTORY [BYTES]: tries it, because it may be missing, full, out of inodes, read-only or immutable.
has_room() {
  local probe status=0
  probe=$(mktemp -p "$1") || return
  printf '%*s' "${2:-65536}" '' >"$probe" || status=1
  rm "$probe" && return "$status"
} 2>/dev/null

# Creates no file, because /var/log may be append-only.
is_log_full() { [[ $(stat -fc %a "$LOG_FILE") =~ ^1?[0-9]$ ]]; }

# Scripts are the only way onto a node, so a full disk must not keep them from starting.
[[ -d $OWN_DATA ]] || mkdir -p "$OWN_DATA" 2>/dev/null || true
TZ=UTC printf -v LOG_START '%(%FT%TZ)T %s %d' -1 "$SCRIPT" "$$"
for LOG_FILE in /var/log/rke2-action.log /run/rke2-action.log /dev/null; do
  if { printf '%s\n' "$LOG_START" >>"$LOG_FILE"; } 2>/dev/null && ! is_log_full; then break; fi
done
exec 3>&1 1>>"$LOG_FILE" 2>&1
# Bash needs temporary files for here-documents.
for place in "${TMPDIR:-/tmp}" /var/tmp /dev/shm /run; do
  if has_room "$place" 262144; then break; fi
done
[[ $place = /tmp ]] || export TMPDIR=$place
unset place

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
  ((code)) || return 0
  sed "0,/^$LOG_START\$/d" "$LOG_FILE" | tail -n 25 | tail -c 1800 >&3
  if is_log_full; then answer "cannot write $LOG_FILE: No space left on device"; fi
}
trap on_exit EXIT
