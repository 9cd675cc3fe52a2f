# shellcheck shell=bash
# Installs RKE2 on this machine as its install script does from local archives, and waits for what the step with cloud: local waits for.
# Needs RELEASE, the URL of a release's files, and CILIUM, a HelmChartConfig.
set -euo pipefail
data=/var/lib/rancher/rke2
mkdir -p /root/artifacts /etc/rancher/rke2 $data/agent/images $data/server/manifests
cd /root/artifacts
for file in sha256sum-amd64.txt rke2.linux-amd64.tar.gz rke2-images-{core,cilium}.linux-amd64.tar.zst; do curl -fsSO "${RELEASE:?}/$file"; done
sha256sum --check --quiet --ignore-missing sha256sum-amd64.txt
tar -xzf rke2.linux-amd64.tar.gz -C /usr/local
mv ./*.tar.zst $data/agent/images
printf '%s\n' 'cni: cilium' 'disable-kube-proxy: true' 'ingress-controller: traefik' >/etc/rancher/rke2/config.yaml
printf '%s' "${CILIUM:?}" >$data/server/manifests/rke2-cilium-config.yaml
systemctl daemon-reload
systemctl enable --now rke2-server

export KUBECONFIG=/etc/rancher/rke2/rke2.yaml PATH=$PATH:$data/bin
await() {
  until kubectl --namespace kube-system "$@" --timeout 10s >/dev/null 2>&1; do
    ((SECONDS < 600)) || { echo "gave up on: kubectl $*"; exit 1; }
    sleep 1
  done
}
for workload in daemonset/{cilium,rke2-traefik} deployment/{rke2-coredns-rke2-coredns,rke2-metrics-server,rke2-snapshot-controller,hubble-relay}; do
  await rollout status "$workload"
done
await wait --for condition=Available apiservice/v1beta1.metrics.k8s.io
