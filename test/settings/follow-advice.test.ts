import { expect, test } from '@jest/globals'
import { at } from '../../src/decisions/cilium/cilium-rules.ts'
import { ciliumValues } from '../../src/decisions/cilium/cilium-values.ts'
import { serverConfig } from '../../src/decisions/node-config/rke2-config.ts'
import { rke2Keys, rke2SettingFaults } from '../../src/decisions/rke2/rke2-settings.ts'
import { clusterSpec } from '../../src/settings/table/spec.ts'

const read = (config) =>
  clusterSpec(
    { 'cluster-name': 'shop' },
    JSON.stringify({ 'rke2-version': 'v1.35.4+rke2r1', image: 'ubuntu-24.04', ...config }),
  )
const faultsOf = (config) => (read(config).faults ?? []).map(({ message }) => message).join('\n')

/** Nested values of `{ 'a.b': 1 }`. */
function nest(flat) {
  const values = {}
  for (const [path, value] of Object.entries(flat)) {
    const keys = path.split('.')
    const parent = keys
      .slice(0, -1)
      .reduce((here, key) => Object.assign(here, { [key]: here[key] ?? {} })[key], values)
    if (value !== undefined) parent[keys.at(-1)] = value
  }
  return values
}

const REMOVED = {
  'global.clusterCIDR': 'x',
  'hostPort.enabled': false,
  'externalIPs.enabled': false,
  'nodePort.enabled': false,
  kubeProxyReplacement: 'strict',
  routingMode: 'native',
  enableIPv4Masquerade: false,
  autoDirectNodeRoutes: true,
  installNoConntrackIptablesRules: true,
  'ipam.mode': 'eni',
  'eni.enabled': true,
  'gke.enabled': true,
  tunnelPort: 4789,
  healthPort: 1,
  'ipv6.enabled': true,
  k8sServiceHost: 'auto',
  k8sServicePort: 7445,
  'k8sServiceHostRef.name': 'api',
  'operator.replicas': 0,
}

test('all that Cilium’s values must lose is named at once, so one round of advice is enough', () => {
  const { k8sServicePort, ...others } = REMOVED
  const lines = faultsOf({ 'cilium-values': nest(others) }).split('\n')
  expect(lines).toEqual(Object.keys(others).map(() => expect.stringMatching(/remove it|left out/)))
  expect(faultsOf({ 'cilium-values': { k8sServicePort } })).toContain('remove it')
})

// What the user has, and what the advice changes. The message names each key that it adds.
test.each([
  [{ hostServices: {} }, { hostServices: undefined, 'socketLB.enabled': true }],
  [
    { nativeRoutingCIDR: '10.0.0.0/8' },
    { nativeRoutingCIDR: undefined, ipv4NativeRoutingCIDR: '10.0.0.0/8' },
  ],
  [{ tunnel: 'disabled' }, { tunnel: undefined, tunnelProtocol: 'vxlan' }],
  ...['keyFile', 'mountPath', 'secretName', 'interface'].map((key) => [
    { [`encryption.${key}`]: 'x' },
    { [`encryption.${key}`]: undefined, [`encryption.ipsec.${key}`]: 'x' },
  ]),
  [
    { enableCiliumEndpointSlice: true },
    { enableCiliumEndpointSlice: undefined, 'ciliumEndpointSlice.enabled': true },
  ],
  [{ proxy: {} }, { proxy: undefined, 'envoy.prometheus': { enabled: true } }],
  [{ bgp: {} }, { bgp: undefined, 'bgpControlPlane.enabled': true }],
  [{ 'loadBalancer.mode': 'dsr' }, { tunnelProtocol: 'geneve', 'loadBalancer.dsrDispatch': 'geneve' }],
  [{ 'ipam.mode': 'cluster-pool' }, { 'ipam.operator.clusterPoolIPv4PodCIDRList': ['10.42.0.0/16'] }],
  [{ tunnelProtocol: 'gre' }, { tunnelProtocol: 'geneve' }],
  [{ 'encryption.type': 'ipsec' }, { 'encryption.type': 'wireguard' }],
  [{ 'hubble.enabled': false, 'hubble.relay.enabled': true }, { 'hubble.enabled': true }],
  [{ 'hubble.relay.enabled': false, 'hubble.ui.enabled': true }, { 'hubble.relay.enabled': true }],
  [
    { 'hubble.redact.http.headers.allow': ['a'], 'hubble.redact.http.headers.deny': ['b'] },
    { 'hubble.redact.http.headers.allow': [] },
  ],
  [{ 'cluster.name': 'Shop' }, { 'cluster.name': 'shop' }],
  [{ 'cluster.id': 1, 'cluster.name': 'default' }, { 'cluster.name': 'shop' }],
  [{ 'ingressController.enabled': true, l7Proxy: false }, { l7Proxy: true }],
  [{ 'ciliumEndpointSlice.enabled': true, disableEndpointCRD: true }, { disableEndpointCRD: false }],
  [{ 'clustermesh.useAPIServer': true, disableEndpointCRD: true }, { disableEndpointCRD: false }],
  [{ 'clustermesh.maxConnectedClusters': 3 }, { 'clustermesh.maxConnectedClusters': 255 }],
  [{ 'standaloneDnsProxy.enabled': true, 'dnsProxy.proxyPort': 0 }, { 'dnsProxy.proxyPort': 10094 }],
  [{ 'bpf.tproxy': true, 'bpf.datapathMode': 'netkit' }, { 'bpf.tproxy': false }],
  [
    { 'authentication.mutual.spire.enabled': true, 'authentication.enabled': false },
    { 'authentication.enabled': true },
  ],
  [{ 'hubble.tls.auto.method': 'certmanager' }, { 'hubble.tls.auto.certManagerIssuerRef': { name: 'ca' } }],
  [{ 'hubble.tls.auto.enabled': false }, { 'hubble.tls.server.existingSecret': 'tls' }],
])('the advice for the Cilium values %j works', (given, change) => {
  for (const key of Object.keys(change)) expect(faultsOf({ 'cilium-values': nest(given) })).toContain(key)
  expect(faultsOf({ 'cilium-values': nest({ ...given, ...change }) })).toBe('')
})

test('IPsec is only refused if it is on, and the advice does not lead back to the chart’s default, which is IPsec', () => {
  const faults = (enabled) =>
    faultsOf({ wireguard: false, 'cilium-values': { encryption: { enabled, type: 'ipsec' } } })
  expect([faults(false), faults(true)]).toEqual(['', expect.stringContaining('set it to wireguard')])
})

test.each([
  [{ egressMasqueradeInterfaces: 'eth0' }, false],
  [{ enableMasqueradeRouteSource: true }, false],
  [{ enableIPv4Masquerade: true }, true],
])('with %j, our BPF masquerading is %s', (values, expected) =>
  expect(at(ciliumValues(read({ 'cilium-values': values }).spec), 'bpf.masquerade')).toBe(expected),
)

const chartConfig = (name) =>
  `{apiVersion: helm.cattle.io/v1, kind: HelmChartConfig, metadata: {name: ${name}, namespace: kube-system}, spec: {valuesContent: "debug: {enabled: true}"}}\n`

test('of a file with several objects, the HelmChartConfig stays, and the rest goes to manifests', () => {
  const [manifests, own] = [
    '{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n',
    chartConfig('rke2-cilium'),
  ]
  expect(faultsOf({ 'cilium-values': `${manifests}---\n${own}` })).toMatch(
    /Keep only the HelmChartConfig.*manifests/,
  )
  expect(faultsOf({ 'cilium-values': own, manifests })).toBe('')
})

const S3 = { 'etcd-s3': true, 'etcd-s3-bucket': 'acme' }
const SECRET = { 'etcd-s3': true, 'etcd-s3-config-secret': 's3' }

// What the user has, the advice, what that makes of it, and the other inputs before and after.
test.each([
  [{ 'kube-controller-arg': 'v=2' }, 'kube-controller-manager-arg', { 'kube-controller-manager-arg': 'v=2' }],
  [
    { 'kube-cloud-controller-arg': 'v=2' },
    'controller-manager-arg',
    { 'kube-cloud-controller-manager-arg': 'v=2' },
  ],
  [{ 'debug+': true }, 'write debug', { debug: true }],
  [{ 'cni+': 'multus' }, 'cni: [multus, cilium]', { cni: ['multus', 'cilium'] }],
  [{ disable: 'metrics-server' }, 'rke2-metrics-server', { disable: 'rke2-metrics-server' }],
  [
    { disable: 'rke2-traefik' },
    'ingress-nginx to keep it',
    { disable: 'rke2-traefik', 'ingress-controller': 'ingress-nginx' },
  ],
  [
    { disable: 'rke2-traefik' },
    'controller: none',
    { disable: 'rke2-traefik', 'ingress-controller': 'none' },
  ],
  [{ profile: 'cis-1.23' }, 'cis or etcd', { profile: 'cis' }],
  [{ 'write-kubeconfig-mode': 'rw' }, '"0644"', { 'write-kubeconfig-mode': '0644' }],
  [{ 'etcd-snapshot-schedule-cron': 'daily' }, '@daily', { 'etcd-snapshot-schedule-cron': '@daily' }],
  [
    { 'control-plane-resource-limits': 'etcd=1' },
    'etcd-cpu=500m',
    { 'control-plane-resource-limits': 'etcd-cpu=500m' },
  ],
  [{ 'service-node-port-range': '80-32767' }, '30000-32767', { 'service-node-port-range': '30000-32767' }],
  [{ 'kubelet-arg': 'max-pods 200' }, 'name=value', { 'kubelet-arg': 'max-pods=200' }],
  [{ 'etcd-arg': 'election-timeout=100' }, '5 times', { 'etcd-arg': 'election-timeout=2500' }],
  [{ 'etcd-s3': true }, 'Set etcd-s3-bucket', S3],
  [{ ...S3, 'etcd-s3-endpoint': 'minio.example.com' }, 'etcd-s3-config-secret', SECRET],
  [{ ...S3, ...SECRET }, 'into the Secret', SECRET],
  [{ 'cluster-dns': '10.96.0.10' }, 'Remove it', {}],
  [{ 'cloud-provider-name': 'aws' }, 'remove it, and use', {}, {}, { 'cloud-provider': 'aws' }],
  [
    { 'audit-policy-file': '/a' },
    'node-setup',
    { 'audit-policy-file': '/a' },
    {},
    { 'node-setup': 'touch /a' },
  ],
  [
    { 'embedded-registry': true },
    'Add 5001',
    { 'embedded-registry': true },
    {},
    { 'ports-between-nodes': 5001 },
  ],
  [{}, 'cni: [multus, cilium]', { cni: ['multus', 'cilium'] }, { manifests: chartConfig('rke2-multus') }],
  [
    { 'ingress-controller': 'traefik' },
    '[traefik, ingress-nginx]',
    { 'ingress-controller': ['traefik', 'ingress-nginx'] },
    { manifests: chartConfig('rke2-ingress-nginx') },
  ],
])('for %j, the advice "%s" works', (given, advice, followed, before = {}, after = before) => {
  expect(faultsOf({ ...before, 'rke2-config': given })).toContain(advice)
  expect(faultsOf({ ...after, 'rke2-config': followed })).toBe('')
})

test('every key that can’t be set says to remove it', () => {
  const refusals = [...rke2Keys.keys()]
    .flatMap((key) => rke2SettingFaults(key, 'true'))
    .filter((one) => one.includes('can’t be set'))
  expect(refusals.length).toBeGreaterThan(30)
  expect(refusals.filter((one) => !one.includes('remove it'))).toEqual([])
})

test('settings that repeat what RKE2 does anyway are accepted', () => {
  const config = { 'ingress-controller': ['traefik'], disable: ['rke2-ingress-nginx'] }
  const same = { 'data-dir': '/var/lib/rancher/rke2', 'bind-address': '0.0.0.0', 'disable-etcd': false }
  const { spec } = read({ 'rke2-config': { ...config, ...same } })
  expect([spec.rke2Config, serverConfig(spec)]).toEqual([config, expect.objectContaining(config)])
})
