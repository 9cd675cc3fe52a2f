# Calls the API server on this server, as the administrator.
export KUBECONFIG=/etc/rancher/rke2/rke2.yaml

# kubectl with a limit of 20 s for each request. A later --request-timeout replaces that limit.
kube() { kubectl --request-timeout=20s "$@"; }
