# Records what the restored etcd has, and removes the machines of the original cluster from it.
source lib/stop-rke2.sh
source lib/unit.sh
home=$OWN_DATA/restore
exec 9>"$home/lock"
flock 9

if [ ! -e "$home/done" ]; then
  removed=$(restored_objects adopt)
  # A kubelet registers only when it starts, and Cilium may have started with the pod range of the old Node.
  if grep -qxF "${NODE_NAME:?}" <<<"$removed"; then
    await_start rke2-server
    stop_rke2
    systemctl reset-failed rke2-server || true
    systemctl start --no-block rke2-server
  fi
  touch "$home/done"
fi
answer '{}'
