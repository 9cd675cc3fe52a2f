# shellcheck shell=bash
# Answers with the cluster IP of a Service, or with nothing if there is no such Service.
: "${NAME:?}" "${NAMESPACE:?}"
export KUBECONFIG=/etc/rancher/rke2/rke2.yaml
address=$(kubectl --request-timeout=20s -n "$NAMESPACE" get service "$NAME" --ignore-not-found -o 'jsonpath={.spec.clusterIP}')
answer "{\"address\":\"$address\",\"end\":true}"
