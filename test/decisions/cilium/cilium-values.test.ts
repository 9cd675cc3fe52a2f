import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, jest, test } from '@jest/globals'
import { parse } from 'yaml'
import {
  ciliumAtOtherSize,
  ciliumFaults,
  ciliumValues,
  ciliumValuesHash,
  encryptsWithWireguard,
  helmChartConfig,
  valuesText,
} from '../../../src/decisions/cilium/cilium-values.ts'
import { INGRESS_RULES } from '../../../src/decisions/network/port-matrix.ts'

const options = { hubble: true, wireguard: true, servers: 3, agents: 3, ciliumValues: {} }

test('kube-proxy is replaced, with all values that this needs', () => {
  expect(ciliumValues(options)).toMatchObject({
    kubeProxyReplacement: true,
    k8sServiceHost: 'localhost',
    k8sServicePort: '6443',
    bpf: { masquerade: true },
    cni: { chainingMode: 'none' },
    operator: { tolerations: [{ operator: 'Exists' }], replicas: 2 },
    hubble: { enabled: true, relay: { enabled: true }, ui: { enabled: true } },
    encryption: { enabled: true, type: 'wireguard' },
  })
})

test('one node runs one operator', () => {
  expect(ciliumValues({ ...options, servers: 1, agents: 0 })).toMatchObject({ operator: { replicas: 1 } })
})

test('the user’s values are merged into ours, key by key', () => {
  const values = ciliumValues({ ...options, ciliumValues: { bpf: { tproxy: true }, MTU: 1400 } })
  expect(values).toMatchObject({ bpf: { masquerade: true, tproxy: true }, MTU: 1400 })
})

test('the user can still chain portmap', () => {
  const values = ciliumValues({ ...options, ciliumValues: { cni: { chainingMode: 'portmap' } } })
  expect(values).toMatchObject({ cni: { chainingMode: 'portmap' } })
})

test('agents and operator have a hash of the values, so that every change restarts them', () => {
  const annotation = { podAnnotations: { 'rke2-action/values': ciliumValuesHash(options) } }
  expect(ciliumValues(options)).toMatchObject({ ...annotation, operator: annotation })
  expect(ciliumValuesHash(options)).toBe(ciliumValuesHash({ ...options }))
  for (const change of [{ wireguard: false }, { hubble: false }, { ciliumValues: { bpf: { tproxy: true } } }])
    expect(ciliumValuesHash({ ...options, ...change })).not.toBe(ciliumValuesHash(options))
})

test('the hash does not depend on the order of keys', () => {
  const hashOf = (ciliumValues: object) => ciliumValuesHash({ ...options, ciliumValues: { ...ciliumValues } })
  expect(hashOf({ MTU: 1400, l2announcements: { enabled: true, leaseDuration: '3s' } })).toBe(
    hashOf({ l2announcements: { leaseDuration: '3s', enabled: true }, MTU: 1400 }),
  )
})

test('the hash does not depend on the locale', () => {
  const hash = () => ciliumValuesHash({ ...options, ciliumValues: { tolerations: [], zone: 'x', MTU: 1400 } })
  const here = hash()
  // Estonian has z before t.
  const { compare } = new Intl.Collator('et')
  const elsewhere = jest.spyOn(String.prototype, 'localeCompare').mockImplementation(function (
    this: string,
    that: string,
  ) {
    return compare(String(this), that)
  })
  try {
    expect(hash()).toBe(here)
  } finally {
    elsewhere.mockRestore()
  }
})

test('YAML never reads the hash as a number, such as 12e45', () => {
  expect(ciliumValuesHash(options)).toMatch(/^sha256-[0-9a-f]{16}$/)
})

test('the user’s own annotations are kept', () => {
  const own = { podAnnotations: { 'example.com/team': 'net' } }
  const values = ciliumValues({ ...options, ciliumValues: { ...own, operator: own } })
  expect(values).toMatchObject({ ...own, operator: own })
  expect(Object.keys(values['podAnnotations'] ?? {})).toHaveLength(2)
})

test('the manifest has the values at the top level, and the port as text', () => {
  const manifest = parse(helmChartConfig(ciliumValues(options))) as { spec: { valuesContent: string } }
  expect(manifest).toMatchObject({
    kind: 'HelmChartConfig',
    metadata: { name: 'rke2-cilium', namespace: 'kube-system' },
  })
  expect(parse(manifest.spec.valuesContent)).toEqual(ciliumValues(options))
})

const written = (text: string) =>
  (parse(helmChartConfig({ x: valuesText.parse(text) })) as { spec: { valuesContent: string } }).spec
    .valuesContent

test('values are parsed as Helm does: yes is true, and "yes" is text', () => {
  expect(written('a: yes\nb: "yes"\nc: 6443')).toBe('x:\n  a: true\n  b: "yes"\n  c: 6443\n')
})

const chartConfig = (name: string, content: string) => `apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata:
  name: ${name}
  namespace: kube-system
spec:
  valuesContent: |-
    ${content}
`

test('a whole HelmChartConfig is accepted for its values', () => {
  expect(valuesText.parse(chartConfig('rke2-cilium', 'MTU: 1400'))).toEqual({ MTU: 1400 })
  expect(valuesText.parse(parse(chartConfig('rke2-cilium', 'MTU: 1400')))).toEqual({ MTU: 1400 })
})

test.each([
  [chartConfig('rke2-coredns', 'x: 1'), 'this HelmChartConfig is for the chart rke2-coredns'],
  [chartConfig('rke2-cilium', '{'), 'spec.valuesContent: not YAML'],
  ['kind: HelmChartConfig', 'this HelmChartConfig is for no chart'],
])('a HelmChartConfig for something else is rejected: %#', (text, words) => {
  expect(valuesText.safeParse(text).error?.issues[0]?.message).toContain(words)
})

test('disabling a part of Hubble also disables what depends on it', () => {
  const hubble = (own: object) => ciliumValues({ ...options, ciliumValues: { hubble: own } })['hubble']
  const off = { enabled: false }
  expect(hubble(off)).toEqual({ enabled: false, relay: off, ui: off })
  expect(hubble({ relay: off })).toEqual({ enabled: true, relay: off, ui: off })
})

test('the kernel only needs WireGuard if Cilium uses it', () => {
  expect(encryptsWithWireguard(options)).toBe(true)
  expect(encryptsWithWireguard({ ...options, wireguard: false })).toBe(false)
  expect(encryptsWithWireguard({ ...options, ciliumValues: { encryption: { enabled: false } } })).toBe(false)
})

const faultsOf = (text: string, over: object = {}) =>
  ciliumFaults({ ...options, ...over, ciliumValues: valuesText.parse(text) }, 'v1.36.3+rke2r1')

// The charts of Cilium 1.17 to 1.20 reject the same values when merged with ours (helm template).
test.each([
  [
    '{hubble: {relay: {enabled: true}}}',
    /"hubble.relay.enabled".*set hubble.enabled: true/,
    { hubble: false },
  ],
  ['{hubble: {enabled: false, relay: {enabled: true}}}', /"hubble.relay.enabled"/],
  ['{hubble: {relay: {enabled: false}, ui: {enabled: true}}}', /"hubble.ui.enabled"/],
  ['{l7Proxy: false, ingressController: {enabled: true}}', /"ingressController.enabled".*l7Proxy/],
  ['{ciliumEndpointSlice: {enabled: true}, disableEndpointCRD: true}', /"ciliumEndpointSlice.enabled"/],
  ['{cluster: {name: Prod}}', /"cluster.name".*lower-case/],
  ['{cluster: {id: 5}}', /"cluster.id".*cluster.name/],
  ['{clustermesh: {maxConnectedClusters: 300}}', /255 or 511/],
  ['{standaloneDnsProxy: {enabled: true}, dnsProxy: {proxyPort: 0}}', /dnsProxy.proxyPort/],
  ['{k8sServiceHostRef: {name: a, key: b}}', /"k8sServiceHostRef.name"/],
  ['{bpf: {tproxy: true, datapathMode: netkit}}', /"bpf.tproxy"/],
  ['{hubble: {enabled: "true"}}', /"hubble.enabled" must be true or false/],
  ['{hubble: true}', /"hubble" needs nested keys/],
  ['{hubble: {tls: {auto: {method: certmanager}}}}', /certManagerIssuerRef/],
  ['{hubble: {tls: {auto: {enabled: false}}}}', /hubble.tls.server.cert/],
  ['{authentication: {enabled: false, mutual: {spire: {enabled: true}}}}', /authentication.enabled: true/],
  ['{kubeProxyReplacement: strict}', /must be true/],
])('values that the chart rejects are rejected: %s', (text, words, over = {}) => {
  expect(faultsOf(text, over)).toEqual([expect.stringMatching(words)])
})

test.each([
  ['{routingMode: native}', /not part of the VPC/],
  ['{ipam: {mode: eni}}', /may not create network interfaces/],
  ['{encryption: {type: ipsec}}', /ESP/],
  ['{ipam: {mode: cluster-pool}}', /10.0.0.0.8, overlaps service-cidr/],
  ['{tunnelPort: 4789}', /8472 and 6081/],
  ['{ipv6: {enabled: true}}', /IPv4/],
  ['{operator: {replicas: 0}}', /no node becomes ready/],
  ['{operator: {enabled: false}}', /no node becomes ready/],
])('values that can’t work on these machines are rejected: %s', (text, words) => {
  expect(faultsOf(text)).toEqual([expect.stringMatching(words)])
})

test('what the chart demands besides a value is set too', () => {
  const own = `{ cluster: { id: 5 }, standaloneDnsProxy: { enabled: true }, authentication: { mutual: { spire: { enabled: true } } } }`
  const given = { ...options, clusterName: 'pr-42', ciliumValues: valuesText.parse(own) }
  expect(ciliumFaults(given)).toEqual([])
  expect(ciliumValues(given)).toMatchObject({
    cluster: { id: 5, name: 'pr-42' },
    dnsProxy: { proxyPort: 10094 },
    authentication: { enabled: true },
  })
})

test('Geneve is valid: its port is open between the nodes', () => {
  expect(faultsOf('tunnelProtocol: geneve')).toEqual([])
  expect(INGRESS_RULES).toContainEqual(expect.objectContaining({ protocol: 'udp', ports: [6081, 6081] }))
})

test('our own values are valid with all settings', () => {
  for (const hubble of [true, false])
    for (const wireguard of [true, false]) {
      const own = ciliumValues({ ...options, hubble, wireguard })
      expect(ciliumFaults({ ...options, hubble, wireguard, ciliumValues: own })).toEqual([])
    }
})

test('parts of kubeProxyReplacement can be enabled again, but not disabled', () => {
  expect(
    faultsOf('{hostPort: {enabled: true}, nodePort: {enabled: true}, externalIPs: {enabled: true}}'),
  ).toEqual([])
  expect(faultsOf('nodePort: {enabled: false}')).toEqual([expect.stringContaining('remove it')])
})

test('the values may be in a file', () => {
  const directory = mkdtempSync(join(tmpdir(), 'cilium-values-'))
  const path = join(directory, 'chart.yaml')
  try {
    expect(valuesText.safeParse(path).error?.issues[0]?.message).toMatch(/^there is no file /)
    writeFileSync(path, 'operator:\n  replicas: 3\n')
    expect(valuesText.parse(path)).toEqual({ operator: { replicas: 3 } })
    expect(valuesText.parse('# none yet')).toEqual({})
  } finally {
    rmSync(directory, { recursive: true })
  }
})

test('a cluster knows the hash that it had with one node, or with several', () => {
  const one = { ...options, servers: 1, agents: 0 }
  expect(ciliumAtOtherSize(options)).toEqual({ replicas: 1, hash: ciliumValuesHash(one) })
  expect(ciliumAtOtherSize(one)).toEqual({ replicas: 2, hash: ciliumValuesHash(options) })
  // cilium-config.sh looks for this line.
  expect(parse(helmChartConfig(ciliumValues(one))).spec.valuesContent).toMatch(
    /^operator:\n( .*\n)* {2}replicas: 1$/m,
  )
})
