# Answers with the cluster IP of a Service, or with nothing if there is no such Service.
: "${NAME:?}" "${NAMESPACE:?}"
source lib/kube.sh
address=$(kube -n "$NAMESPACE" get service "$NAME" --ignore-not-found -o 'jsonpath={.spec.clusterIP}')
answer "{\"address\":\"$address\",\"end\":true}"
