# Reads which version of RKE2 runs on each server of the cluster, from any of them. Changes nothing.
source lib/kube.sh
versions=$(kube --request-timeout="${WITHIN:?}s" get nodes -l node-role.kubernetes.io/control-plane \
  -o 'jsonpath={range .items[*]}"{.metadata.name}":"{.status.nodeInfo.kubeletVersion}",{end}')
answer "{${versions%,}}"
