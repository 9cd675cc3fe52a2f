import { expect, test } from '@jest/globals'
import { parse, parseAllDocuments } from 'yaml'
import { secretsIn } from '../../src/decisions/rke2/registries.ts'
import { formatKubeconfig } from '../../src/decisions/state/kubeconfig.ts'
import { parseSettings } from '../../src/settings/stored/kept-settings.ts'
import { clusterSpec } from '../../src/settings/table/spec.ts'
import { faultsOf, readAll } from '../decisions/read-all.ts'

function fromConfig(text: string) {
  const read = clusterSpec({}, text)
  if ('faults' in read) throw new Error(JSON.stringify(read.faults))
  return read.spec
}

/** The programs on nodes read YAML 1.1. */
const onNode = (text = '') => parse(text, { version: '1.1' })

test.each(['00123', '2.0', '1.10', '1.5', '1e3', '0x1F', 'True', 'no', '12345678901234567890'])(
  '%s stays as it is in tags, labels and taints',
  (value) => {
    const pair = `{ a: ${value} }`
    const group = `[{ name: g, count: 2, labels: ${pair}, taints: [{ key: a, value: ${value}, effect: NoSchedule }] }]`
    const labels = [`a=${value}`]
    const groups = [{ count: 2, labels, taints: [`a=${value}:NoSchedule`] }]
    expect(fromConfig(`tags: ${pair}\nserver-labels: ${pair}\nnode-groups: ${group}\n---\n`)).toMatchObject({
      tags: labels,
      serverLabels: labels,
      nodeGroups: groups,
    })
    expect(readAll({ tags: pair, 'node-groups': group })).toMatchObject({
      tags: labels,
      'node-groups': groups,
    })
  },
)

test('a value in config means what it means as an input', () => {
  const config =
    '{ servers: 5, hubble: False, rke2-version: 1.40, ports-between-nodes: [9100], tags: { 007: a } }'
  expect(fromConfig(config)).toMatchObject({
    servers: 5,
    hubble: false,
    rke2Version: 'v1.40',
    portsBetweenNodes: ['9100'],
    tags: ['007=a'],
  })
})

test('an input may be a list in brackets', () => {
  expect(readAll({ expose: '[80, 443/tcp]', 'tls-san': '[a.example, b.example]' })).toMatchObject({
    expose: [80, 443],
    'tls-san': ['a.example', 'b.example'],
  })
})

test.each(['1700/udp', '53:53/UDP', '3868/sctp'])('expose: %s says that only TCP is forwarded', (expose) => {
  expect(faultsOf({ expose })).toEqual([expect.stringContaining('only TCP')])
})

/** A setting as an input, as text in config, and as a mapping there. */
const inAllForms = (name: string, key: string, text: string) => [
  readAll({ [name]: text })[name],
  fromConfig(`${name}: ${JSON.stringify(text)}`)[key],
  fromConfig(`${name}: ${text}`)[key],
]

test('RKE2’s settings keep their spelling, and its flags and numbers their type', () => {
  const text =
    '{ etcd-snapshot-name: 1.10, write-kubeconfig-mode: 0640, debug: yes, etcd-snapshot-retention: 7 }'
  for (const settings of inAllForms('rke2-config', 'rke2Config', text))
    expect(settings).toEqual({
      'etcd-snapshot-name': '1.10',
      'write-kubeconfig-mode': '0640',
      debug: true,
      'etcd-snapshot-retention': 7,
    })
})

test('Cilium’s values have Helm’s types, but labels and image tags are text', () => {
  const text =
    '{ MTU: 1400, bpf: { masquerade: no }, podLabels: { v: 1.10, on: yes }, image: { tag: 1.20 }, cluster: { name: e5 } }'
  for (const values of inAllForms('cilium-values', 'ciliumValues', text))
    expect(values).toEqual({
      MTU: 1400,
      bpf: { masquerade: false },
      podLabels: { v: '1.10', on: 'yes' },
      image: { tag: '1.20' },
      cluster: { name: 'e5' },
    })
})

test.each([
  'hubble:\n\u00a0\u00a0enabled: true',
  'hubble:\n  enabled:\u00a0true',
  'hubble:\n  enabled: true\u00a0\nMTU: 1400',
])('the no-break space in %j is named', (text) => {
  for (const name of ['cilium-values', 'config', 'rke2-config', 'registries', 'audit-policy', 'manifests'])
    expect(faultsOf({ [name]: text })).toEqual([expect.stringMatching(/line 2: .*no-break spaces/)])
})

test('Cilium’s values that no command has room for are refused', () => {
  expect(faultsOf({ 'cilium-values': `podAnnotations: { a: ${'x'.repeat(900_000)} }` })).toEqual([
    expect.stringContaining('the limit is 40000'),
  ])
})

test('a registry’s password arrives and is masked as written', () => {
  const text = '{ configs: { r.example: { auth: { password: 00123 }, tls: { insecure_skip_verify: yes } } } }'
  const files = inAllForms('registries', 'registries', text)
  expect(files.map(secretsIn)).toEqual(files.map(() => ['00123']))
  // RKE2 reads such a text as it is.
  expect(files[0]).toBe(text)
  expect(onNode(files[2]).configs['r.example']).toEqual({
    auth: { password: '00123' },
    tls: { insecure_skip_verify: true },
  })
})

test('PHP’s JSON is converted, since RKE2 can’t read \\/', () => {
  const registries = '{"mirrors":{"a":{"endpoint":["https:\\/\\/r.example"]}}}'
  expect(readAll({ registries }).registries).toContain('- https://r.example')
})

const AUDIT =
  '{ apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{ level: Metadata, namespaces: [no, "on", 007] }] }'
const ADMISSION = `{ apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{ name: PodSecurity, configuration:
  { apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration, exemptions: { namespaces: [no, "on", 007] } } }] }`

test.each([
  ['audit-policy', 'auditPolicy', AUDIT, 'rules.0.namespaces'],
  ['pod-security', 'podSecurity', ADMISSION, 'plugins.0.configuration.exemptions.namespaces'],
])('%s in braces becomes a file that the API server can read', (name, key, text, path) => {
  for (const file of inAllForms(name, key, text)) {
    expect(file).toMatch(/^apiVersion: /)
    expect(onNode(file)).toHaveProperty(path, ['no', 'on', '007'])
  }
})

test('a policy that is stored in braces is no change', () => {
  const text = '{ apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{ level: Metadata }] }'
  const file = readAll({ 'audit-policy': text })['audit-policy']
  expect(file).toMatch(/^apiVersion: /)
  for (const stored of [text, file])
    expect(parseSettings(JSON.stringify({ 'audit-policy': stored }))).toEqual({ 'audit-policy': file })
})

const manifestOf = (manifests: string) => readAll({ manifests }).manifests['own-manifests.yaml']
const NAMESPACE = 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop'
const IN_BRACES = '{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }'

test.each([
  IN_BRACES,
  `--- ${IN_BRACES}`,
  `# one\n---\n${IN_BRACES}\n---`,
  `%YAML 1.2\n---\n${NAMESPACE}`,
  NAMESPACE.replace('shop', '&a.b shop'),
])('the manifest %j is converted for RKE2', (text) => {
  expect(manifestOf(text)).toBe(`${NAMESPACE}\n`)
})

test.each([`# mine\n${NAMESPACE}\n---`, JSON.stringify(parse(NAMESPACE), null, 2)])(
  'the manifest %j stays as it is',
  (text) => {
    expect(manifestOf(text)).toBe(text)
  },
)

test('in manifests, what Kubernetes wants as text gets quotes, and the rest keeps its type', () => {
  const text = manifestOf(`
{ apiVersion: v1, kind: ConfigMap, metadata: { name: 007, labels: { a.b/v: 1.10 } }, data: { PORT: 80 }, immutable: yes }
---
{ apiVersion: a/v1, kind: Other, metadata: { name: a }, data: { mode: 0644 }, env: [{ value: 2.0 }], openAPIV3Schema: { nodeSelector: { nullable: true } } }`)
  expect(parseAllDocuments(text ?? '', { version: '1.1' }).map((one) => one.toJS())).toMatchObject([
    { metadata: { name: '007', labels: { 'a.b/v': '1.10' } }, data: { PORT: '80' }, immutable: true },
    { data: { mode: 420 }, env: [{ value: '2.0' }], openAPIV3Schema: { nodeSelector: { nullable: true } } },
  ])
})

test.each(['a: *nothing', 'a: &a [*a]', `a: ${'['.repeat(20_000)}`])(
  'every input refuses bad YAML %#',
  (text) => {
    const names = [
      'config',
      'node-groups',
      'cilium-values',
      'registries',
      'audit-policy',
      'pod-security',
      'manifests',
    ]
    for (const name of names)
      expect(faultsOf({ [name]: text })).toEqual([expect.stringMatching(/alias|levels/)])
  },
)

test('a cluster may be called no', () => {
  const address = { server: 'https://a:6443', ca: 'a', cert: 'b', key: 'c' }
  expect(onNode(formatKubeconfig(address, { name: 'no' }))['current-context']).toBe('no')
})
