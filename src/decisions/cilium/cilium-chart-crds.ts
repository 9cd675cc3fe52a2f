// Generated from the charts of RKE2's releases: npm run upstream -- VERSION --update
/**
 * The values with which Cilium's chart has objects that need CRDs. A line has the minors of Cilium, the API group, and conditions as in
 * value-conditions.ts that are all met.
 */
export const CHART_CRDS = `
18,19,20 cert-manager.io clustermesh.useAPIServer clustermesh.apiserver.kvstoremesh.kvstoreMode=internal? clustermesh.apiserver.tls.auto.enabled? clustermesh.apiserver.tls.auto.method=certmanager
17 cert-manager.io clustermesh.useAPIServer clustermesh.apiserver.tls.auto.enabled? clustermesh.apiserver.tls.auto.method=certmanager
17 cert-manager.io externalWorkloads.enabled clustermesh.apiserver.tls.auto.enabled? clustermesh.apiserver.tls.auto.method=certmanager
17,18,19,20 cert-manager.io hubble.enabled hubble.metrics.tls.enabled hubble.tls.auto.enabled? hubble.tls.auto.method=certmanager
17,18,19,20 cert-manager.io hubble.enabled hubble.tls.enabled? hubble.tls.auto.enabled? hubble.tls.auto.method=certmanager
17,18,19,20 gateway.networking.k8s.io gatewayAPI.enabled gatewayAPI.gatewayClass.create=true
17,18,19,20 monitoring.coreos.com !preflight.enabled? envoy.prometheus.enabled? envoy.prometheus.serviceMonitor.enabled
17,18,19,20 monitoring.coreos.com agent? !preflight.enabled? prometheus.enabled prometheus.serviceMonitor.enabled
17,18,19,20 monitoring.coreos.com clustermesh.useAPIServer clustermesh.apiserver.kvstoremesh.enabled? clustermesh.apiserver.metrics.kvstoremesh.enabled? clustermesh.apiserver.metrics.serviceMonitor.enabled
17,18,19,20 monitoring.coreos.com clustermesh.useAPIServer clustermesh.apiserver.metrics.enabled? clustermesh.apiserver.metrics.serviceMonitor.enabled
17,18,19,20 monitoring.coreos.com clustermesh.useAPIServer clustermesh.apiserver.metrics.etcd.enabled? clustermesh.apiserver.metrics.serviceMonitor.enabled
17 monitoring.coreos.com externalWorkloads.enabled clustermesh.apiserver.kvstoremesh.enabled? clustermesh.apiserver.metrics.kvstoremesh.enabled? clustermesh.apiserver.metrics.serviceMonitor.enabled
17 monitoring.coreos.com externalWorkloads.enabled clustermesh.apiserver.metrics.enabled? clustermesh.apiserver.metrics.serviceMonitor.enabled
17 monitoring.coreos.com externalWorkloads.enabled clustermesh.apiserver.metrics.etcd.enabled? clustermesh.apiserver.metrics.serviceMonitor.enabled
17,18,19,20 monitoring.coreos.com hubble.enabled hubble.metrics.dynamic.enabled hubble.metrics.serviceMonitor.enabled
17,18,19,20 monitoring.coreos.com hubble.enabled hubble.metrics.enabled hubble.metrics.serviceMonitor.enabled
17,18,19,20 monitoring.coreos.com hubble.enabled hubble.relay.enabled hubble.relay.prometheus.enabled? hubble.relay.prometheus.serviceMonitor.enabled
17,18,19,20 monitoring.coreos.com operator.enabled? operator.prometheus.enabled? operator.prometheus.serviceMonitor.enabled
`
