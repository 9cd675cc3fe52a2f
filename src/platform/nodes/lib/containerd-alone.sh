# Functions that run RKE2's containerd while RKE2 is stopped, so that no kubelet starts pods again.
source lib/detach.sh
export CRI_CONFIG_FILE=$RKE2_DATA/agent/etc/crictl.yaml

start_containerd() {
  detach "$RKE2_DATA/bin/containerd" -c "$RKE2_DATA/agent/etc/containerd/config.toml"
  containerd=$!
  echo "$containerd" >/run/rke2-action-containerd.pid
  until crictl pods >/dev/null 2>&1; do
    if ! kill -0 "$containerd" || [ "$SECONDS" -gt 700 ]; then fail "containerd does not respond"; fi
    sleep 0.3
  done
}

stop_containerd() {
  kill "$containerd"
  wait "$containerd" || true
  rm -f /run/rke2-action-containerd.pid
}

# The default of 2 s is too short on a busy machine. What could not be removed is tried once more.
remove_pods() { crictl --timeout=60s rmp -a -f || crictl --timeout=60s rmp -a -f; }
