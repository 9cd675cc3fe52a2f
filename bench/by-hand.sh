# shellcheck shell=bash
# Installs RKE2 on this machine as its install script does from local archives, until RKE2 has created the Jobs of its charts.
# Needs RELEASE, the URL of a release's files, and CILIUM, a HelmChartConfig. A server that joins also needs SERVER, the first one's address.
set -euo pipefail
data=/var/lib/rancher/rke2
mkdir -p /root/artifacts /etc/rancher/rke2 $data/agent/images $data/server/manifests
cd /root/artifacts
for file in sha256sum-amd64.txt rke2.linux-amd64.tar.gz rke2-images-{core,cilium}.linux-amd64.tar.zst; do curl -fsSO "${RELEASE:?}/$file"; done
sha256sum --check --quiet --ignore-missing sha256sum-amd64.txt
tar -xzf rke2.linux-amd64.tar.gz -C /usr/local
mv ./*.tar.zst $data/agent/images
printf '%s\n' 'cni: cilium' 'disable-kube-proxy: true' 'ingress-controller: traefik' 'token: by-hand' \
  ${SERVER:+"server: https://$SERVER:9345"} >/etc/rancher/rke2/config.yaml
printf '%s' "${CILIUM:?}" >$data/server/manifests/rke2-cilium-config.yaml
systemctl daemon-reload
systemctl enable --now rke2-server

export KUBECONFIG=/etc/rancher/rke2/rke2.yaml
$data/bin/kubectl --namespace kube-system wait --for create "node/$(hostname)" --timeout 300s
$data/bin/kubectl --namespace kube-system wait --for create job/helm-install-rke2-traefik --timeout 300s
