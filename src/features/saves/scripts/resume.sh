# Undoes pause-node.sh, which leaves this file on the disk. With `if-original`, only on the machine that was paused.
source lib/instance-id.sh
set -euo pipefail
paused=/var/lib/rke2-action/paused

exec 9>/run/rke2-action-pause.lock
flock 9
[ -e "$paused" ] || exit 0
read -r original unit <"$paused"
if [ "${1:-}" = if-original ]; then
  own=$(instance_id)
  [ "$own" = "$original" ] || exit 0
fi
# A pause that was cancelled may have left its containerd.
if [ -e /run/rke2-action-containerd.pid ]; then
  kill "$(cat /run/rke2-action-containerd.pid)" || true
  rm /run/rke2-action-containerd.pid
fi
units=("$unit" rke2-action-expiry)
if [ -e /etc/systemd/system/rke2-action-backup.service ]; then units+=(rke2-action-backup); fi
systemctl enable "${units[@]}"
systemctl start --no-block "${units[@]}"
rm "$paused"
systemctl disable rke2-action-resume.service
