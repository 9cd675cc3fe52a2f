# Stops RKE2 and removes its pods, for an image of the disk: with pods left, its next start waits for them in steps of 20 s. This machine
# resumes by itself at its next boot. A copy does not, as it has to change its configuration and its expiry first.
source lib/containerd-alone.sh
source lib/stop-rke2.sh
source lib/timer.sh
: "${SAVE:?}" "${RESUME_SCRIPT:?}" "${EXPIRES_AT:?}" "${AWS_SSM_INSTANCE_ID:?}"
exec 9>/run/rke2-action-pause.lock
flock 9
[ "$(cat "$OWN_DATA/resumed" 2>/dev/null)" != "$SAVE" ] || fail "the save $SAVE is over"
unit=rke2-agent
if [ -d "$RKE2_DATA/server/db" ]; then unit=rke2-server; fi

printf '%s' "$RESUME_SCRIPT" >"$OWN_DATA/resume.sh"
cat >/etc/systemd/system/rke2-action-resume.service <<UNIT
[Unit]
Description=Starts RKE2 again on the machine that was saved
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/bin/bash $OWN_DATA/resume.sh if-original
Restart=on-failure
RestartSec=5

[Install]
WantedBy=multi-user.target
UNIT
chmod 644 /etc/systemd/system/rke2-action-resume.service
printf '%s\n' "$AWS_SSM_INSTANCE_ID $unit" >"$OWN_DATA/paused"
systemctl daemon-reload
systemctl enable rke2-action-resume.service
# The timer goes on until this machine stops. It must wait after the next boot, whichever timer the machine was launched with.
write_timer
systemctl disable "$unit" rke2-action-expiry.service
if [ -e /etc/systemd/system/rke2-action-backup.service ]; then systemctl disable --now rke2-action-backup; fi
systemctl stop "$unit"

# Removing a pod kills it, so databases get Kubernetes' usual 30 s first. Reads the IDs of containers.
stop_containers() { xargs -r -n 1 -P 0 crictl --timeout=60s stop --timeout 30; }

# Without Cilium's agent, each removal of a pod's network would wait half a minute for it.
remove_workloads() {
  local pod workloads
  workloads=$(crictl pods -q | grep -vxFf <(crictl pods -q --label k8s-app=cilium && crictl pods -q --label tier=control-plane)) || return
  for pod in $workloads; do crictl ps -q --pod "$pod"; done | stop_containers
  xargs crictl --timeout=60s rmp -f <<<"$workloads"
}

start_containerd
# What fails here only makes the next start slower.
remove_workloads || true
# It would wait for open watches, and etcd for it.
terminate "$(rke2_pids kube-apiserver)" 3
crictl ps -q | stop_containers || true
remove_pods || true
# For adapt-copy.sh. RKE2 pins what it imports. Its runtime image is left out, as in import-images.sh. Without this list, copies only start slower.
ctr --address /run/k3s/containerd/containerd.sock --namespace k8s.io images ls -q 'labels."io.cri-containerd.pinned"==pinned' |
  grep -v '@sha256:\|^sha256:\|/rke2-runtime:\|^$' >"$OWN_DATA/pinned-images" || rm -f "$OWN_DATA/pinned-images"
stop_containerd
stop_rke2
printf '%s\n' "$SAVE $(date +%s)" >"$OWN_DATA/paused-at"
sync
answer '{"paused":true}'
