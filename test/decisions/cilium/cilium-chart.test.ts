import { expect, test } from '@jest/globals'
import { chartKeyFaults, chartMinors } from '../../../src/decisions/cilium/cilium-chart.ts'

test.each([
  [
    'kubeProxyReplacment',
    '"kubeProxyReplacment" is not a key of the chart: did you mean "kubeProxyReplacement"?',
  ],
  ['Encryption', '"Encryption" is not a key of the chart: did you mean "encryption"?'],
  ['mtu', '"mtu" is not a key of the chart: did you mean "MTU"?'],
  ['hubble.enabled', '"hubble.enabled" is not a key of the chart'],
])('an unknown key is rejected: %s', (key, words) => {
  expect(chartKeyFaults({ [key]: true })).toEqual([words])
})

test('nested keys are validated too', () => {
  const values = { hubble: { relay: { replica: 2, nodeSelector: { replica: 'x' } } } }
  expect(chartKeyFaults(values)).toEqual([
    '"hubble.relay.replica" is not a key of the chart: did you mean "replicas"?',
  ])
})

test.each([
  { podAnnotations: { anotations: 'x' }, nodeSelector: { zone: 'a' }, extraConfig: { 'enable-x': 'true' } },
  { affinity: { nodeAffinity: {} }, resources: { requests: { cpu: '1' } }, maglev: { tableSize: 65521 } },
  { bpf: { tproxy: true }, hubble: { eventQueueSize: 1, metrics: { enabled: ['dns'] } }, devices: 'ens5' },
  { nodePort: { directRoutingDevice: 'ens5' }, azure: { resourceGroup: 'x' }, labels: 'k8s:app' },
])('maps with arbitrary keys, and keys that the chart only has in comments, are valid: %#', (values) => {
  expect(chartKeyFaults(values)).toEqual([])
})

test('keys are validated against the chart of the RKE2 release', () => {
  const externalWorkloads = { externalWorkloads: { enabled: true } }
  expect(chartKeyFaults(externalWorkloads, chartMinors('v1.33.2+rke2r1'))).toEqual([])
  expect(chartKeyFaults(externalWorkloads, chartMinors('v1.33.9+rke2r1'))).toEqual([
    '"externalWorkloads" was removed in Cilium 1.18',
  ])
  const preferIpv6 = { preferIpv6: true }
  expect(chartKeyFaults(preferIpv6, chartMinors('v1.35.7+rke2r1'))).toEqual([
    '"preferIpv6" needs Cilium 1.20, and this RKE2 version has 1.19',
  ])
  for (const version of ['stable', 'v1.35', 'v1.36.9+rke2r1', 'v1.38.0+rke2r1'])
    expect(chartKeyFaults(preferIpv6, chartMinors(version))).toEqual([])
})

test.each([
  ['v1.34.11+rke2r1', 'v1.34.12+rke2r1'],
  ['v1.35.8+rke2r1', 'v1.35.9+rke2r1'],
  ['v1.36.4+rke2r1', 'v1.36.5+rke2r1'],
  ['v1.33.13+rke2r3', 'v1.37.0+rke2r1'],
  ['v1.36.4+rke2r1', 'v1.36.99+rke2r1'],
  ['v1.33', 'v1.36'],
])('strict encryption as Cilium 1.19 had it works with %s, and not with %s', (last, next) => {
  const values = { encryption: { strictMode: { enabled: true, cidr: '10.42.0.0/16' } } }
  expect(chartKeyFaults(values, chartMinors(last))).toEqual([])
  expect(chartKeyFaults(values, chartMinors(next))).toEqual([
    '"encryption.strictMode.enabled" was removed in Cilium 1.20: use encryption.strictMode.egress.enabled',
    '"encryption.strictMode.cidr" was removed in Cilium 1.20: use encryption.strictMode.egress.cidr',
  ])
  const others = { clustermesh: { enableMCSAPISupport: true }, preflight: { tofqdnsPreCache: 'x' } }
  expect(chartKeyFaults(others, chartMinors(next))).toHaveLength(2)
})
