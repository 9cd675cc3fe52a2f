# Restarts RKE2 and all pods on an agent whose Node was deleted. A kubelet registers only when it starts. The new Node gets another range for
# pods (Kubernetes, nodeipam/ipam/cidrset), while a running Cilium and its pods would keep addresses that no other node routes to them.
source lib/stop-rke2.sh
stop_rke2
systemctl start rke2-agent || fail "rke2-agent did not start again: $(journal_tail rke2-agent)"
answer '{"restarted":true}'
