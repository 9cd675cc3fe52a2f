# Reads the values of a running cluster's HelmChartConfig for Cilium. Changes nothing. The values are gzipped, as an answer has little room.
source lib/kube.sh
values=$(kube -n kube-system get helmchartconfigs.helm.cattle.io rke2-cilium \
  --ignore-not-found -o 'jsonpath={.spec.valuesContent}')
answer "{\"packed\":\"$(printf %s "$values" | gzip -9 | base64 -w0)\"}"
