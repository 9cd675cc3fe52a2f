#!/usr/bin/env bash
# User data: runs once at the first boot. Contains no secret, as anyone on the node can read it. Installs RKE2 while the cluster is still
# being created, shuts the machine down when the cluster expires (which terminates it), and restarts an SSM agent that got no credentials.
# `install_rke2` is that of lib/install.sh, or of adapt-copy.sh in a copy.
source lib/instance-id.sh
source lib/timer.sh
set -euo pipefail
: "${EXPIRES_AT:?}"
export HOME=/root
export OWN_DATA=/var/lib/rke2-action RKE2_DATA=/var/lib/rancher/rke2
mkdir -p "$OWN_DATA"

fail() {
  printf '%s\n' "$*" >&2
  exit 1
}

install_expiry() {
  write_timer
  rm "$OWN_DATA/timer-ran"
  cat >/etc/systemd/system/rke2-action-expiry.service <<UNIT
[Unit]
Description=Shuts this machine down when its cluster expires

[Service]
ExecStart=/bin/bash $OWN_DATA/expire.sh
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
UNIT
  systemctl daemon-reload
  systemctl enable rke2-action-expiry.service
  systemctl start --no-block rke2-action-expiry.service
}

# An agent whose first credentials are rejected sleeps for 25 minutes.
wake_agent() {
  local _
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    sleep 60
    if has_answered; then return; fi
    snap restart amazon-ssm-agent || systemctl restart amazon-ssm-agent || true
  done
}

# On Ubuntu the agent is a snap. An update restarts it, and commands fail meanwhile (aws/aws-parallelcluster, issue 7159).
hold_updates() {
  command -v snap || return 0
  snap wait system seed.loaded
  snap refresh --hold
}

# Ubuntu installs updates each morning, and after a boot if it has missed that time (Ubuntu Server documentation, "Automatic updates"): in a
# copy, during the tests. Copies and clusters that end within a day skip their first day, so a cluster whose ttl is extended gets updates.
delay_apt() {
  local unit until=$(($(date +%s) + 86400))
  command -v apt-get >/dev/null || return 0
  for unit in apt-daily apt-daily-upgrade; do
    mkdir -p "/etc/systemd/system/$unit.service.d"
    {
      # A copy has this file from its boot until its user data has run.
      printf '%s\n' '[Unit]' "ConditionPathExists=!$OWN_DATA/paused"
      if [ "${is_copy:-}" ] || [ "$EXPIRES_AT" -le "$until" ]; then
        printf '%s\n' '[Service]' "ExecCondition=/bin/sh -c 'test \$\$(date +%%s) -ge $until'"
      fi
    } >"/etc/systemd/system/$unit.service.d/rke2-action.conf"
  done
}

# A disk that was made from a snapshot loads each block when it is first read: with about 5 MB/s for one reader, as RKE2 is when it imports
# its images, and 100 MB/s for many (https://blog.techotom.com/post/2024-06-12-faster-file-copying-on-cold-aws-ebs-volume/). Images are archives,
# or the programs of imported ones, whose layers are not read again. etcd's data comes first, as everything else waits for etcd.
load_from_snapshot() {
  local size file at part=$((8 << 20))
  find "$RKE2_DATA/server/db/etcd" /usr/local/bin/rke2 "$RKE2_DATA"/{data,agent/images,agent/containerd} \
    -name io.containerd.content.v1.content -prune -o -type f -size +256k -printf '%s %p\n' 2>/dev/null |
    while read -r size file; do
      for ((at = 0; at < size; at += part)); do printf '%s\0' "if=$file" "skip=$at"; done
    done | xargs -0 -n 2 -P 32 dd of=/dev/null bs=1M iflag=skip_bytes,count_bytes count="$part" status=none
}

# At the first boot RKE2 is there already if the image has it.
prepare_rke2() {
  install_rke2
  if [ "${fresh:?}" = false ]; then load_from_snapshot; fi
}

# Must run before install_expiry, which reloads systemd.
delay_apt || true
install_expiry || true
hold_updates </dev/null >/dev/null 2>&1 &
wake_agent </dev/null >/var/log/rke2-action-agent.log 2>&1 &
(prepare_rke2) </dev/null >/var/log/rke2-action-install.log 2>&1 &
