/** rancher/rke2, charts/chart_versions.yaml. RKE2 writes a file of this name for each at every start. */
export const CHARTS: readonly string[] = [
  'harvester-cloud-provider',
  'harvester-csi-driver',
  'rancher-vsphere-cpi',
  'rancher-vsphere-csi',
  'rke2-cilium',
  'rke2-coredns',
  'rke2-gateway-api-crd',
  'rke2-ingress-nginx',
  'rke2-metrics-server',
  'rke2-multus',
  'rke2-multus-crd',
  'rke2-ovirt-csi-driver',
  'rke2-runtimeclasses',
  'rke2-security-responder',
  'rke2-snapshot-controller',
  'rke2-snapshot-controller-crd',
  'rke2-snapshot-validation-webhook',
  'rke2-traefik',
  'rke2-traefik-crd',
]

/** The first minor with a chart that v1.33 doesn't have. */
export const CHART_SINCE: Readonly<Record<string, number>> = {
  'rke2-gateway-api-crd': 37,
  'rke2-multus-crd': 37,
  'rke2-security-responder': 37,
}

/** What `disable` may name although these clusters never have it: files for other network plugins and for k3s often do. */
const NEVER_THERE = [
  'rke2-calico',
  'rke2-calico-crd',
  'rke2-canal',
  'rke2-flannel',
  'rke2-kube-proxy',
  'local-storage',
  'servicelb',
]

export const DISABLED_AT_WILL: readonly string[] = [...CHARTS, ...NEVER_THERE]
