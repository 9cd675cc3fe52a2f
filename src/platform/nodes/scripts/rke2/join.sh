# Starts a server or an agent that joins through JOIN_ADDRESS, the private address of a server. Does nothing if its unit is active. Restarts
# a unit that keeps failing, or was started with another configuration.
source lib/start-configured.sh
: "${UNIT:?}" "${JOIN_ADDRESS:?}"

# RKE2 starts the kubelet as soon as it begins with the last file in this directory, whatever that file is (k3s, pkg/agent/containerd/watcher.go).
# An agent's first pods are Cilium's, and would pull what is still being imported. A server's first pod is etcd, which should not wait.
if [ "$UNIT" = rke2-agent ]; then
  mkdir -p "$RKE2_DATA/agent/images"
  touch "$RKE2_DATA/agent/images/9-start-kubelet"
fi

started=false
if ! is_up "$UNIT"; then start_configured "$UNIT"; fi
answer "{\"started\":$started}"
