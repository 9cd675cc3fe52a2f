import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { manifestBatches, manifestFaults, manifestsInput } from '../../src/settings/values/manifests.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-manifests-'))
afterAll(() => rmSync(directory, { recursive: true }))

const CONFIG = `# more replicas
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata:
  name: rke2-coredns
  namespace: kube-system
spec:
  valuesContent: |-
    replicaCount: 3
`
const NAMESPACE = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n'

test('the manifests in a directory are used unchanged, and other files are ignored', () => {
  writeFileSync(join(directory, 'dns.yaml'), CONFIG)
  writeFileSync(join(directory, 'shop.yml'), `${NAMESPACE}---\n${NAMESPACE}`)
  writeFileSync(join(directory, 'README.md'), '# Ours')
  mkdirSync(join(directory, 'empty'))
  expect(manifestsInput.parse(directory)).toEqual({
    'dns.yaml': CONFIG,
    'shop.yml': `${NAMESPACE}---\n${NAMESPACE}`,
  })
  expect(manifestsInput.parse(join(directory, 'dns.yaml'))).toEqual({ 'dns.yaml': CONFIG })
  expect(manifestsInput.parse(NAMESPACE)).toEqual({ 'own-manifests.yaml': NAMESPACE })
  expect(manifestsInput.safeParse(join(directory, 'empty')).error?.issues[0]?.message).toContain(
    'has no file',
  )
})

test.each([
  ['a.yaml', CONFIG.replace('rke2-coredns', 'rke2-cordns'), 'did you mean "rke2-coredns"?'],
  ['a.yaml', CONFIG.replace('kube-system', 'default'), 'needs namespace: kube-system'],
  ['a.yaml', CONFIG.replace('rke2-coredns', 'rke2-cilium'), 'use cilium-values'],
  ['a.yaml', 'kind: Namespace\n', 'has no apiVersion or no kind'],
  ['a.yaml', NAMESPACE.replace('name: shop', ''), 'a Namespace has no metadata.name'],
  ['a.yaml', 'a: [\n', 'not YAML'],
  ['a.yaml', 'words\n', 'must have Kubernetes objects only'],
  ['a.yaml', `${NAMESPACE}# ${'x'.repeat(28_000)}`, 'at most 28000 are allowed. Split it'],
  ['a b.yaml', NAMESPACE, 'may only have up to 63'],
  ['my_app.yaml', NAMESPACE, 'may only have up to 63'],
  ['App.yaml', NAMESPACE, 'may only have up to 63'],
  ['.hidden.yaml', NAMESPACE, 'may only have up to 63'],
  ['rke2-action-storage.yaml', NAMESPACE, 'overwrites or deletes a file of this name'],
  ['rke2-gateway-api-crd.yaml', NAMESPACE, 'overwrites or deletes a file of this name'],
  ['coredns.yaml', CONFIG, 'overwrites or deletes a file of this name'],
  ['rke2-coredns.replicas.yaml', CONFIG, 'overwrites or deletes a file of this name'],
  [
    'rke2-coredns.yaml',
    CONFIG,
    'overwrites or deletes a file of this name. Rename it, for example to own-rke2-coredns.yaml',
  ],
])('%s with %j is refused', (file, text, message) => {
  expect(manifestFaults({ [file]: text })).toEqual([expect.stringContaining(`${file}: `)])
  expect(manifestFaults({ [file]: text })[0]).toContain(message)
})

test('files that RKE2 would mix up are rejected', () => {
  const files = { 'cert-manager.crds.yaml': NAMESPACE, 'cert-manager.yaml': NAMESPACE }
  expect(manifestFaults(files)).toEqual([
    'cert-manager.yaml: RKE2 would delete the objects in cert-manager.crds.yaml, because both names begin with "cert-manager.". Rename one of them',
  ])
  expect(manifestFaults({ 'cert-manager.crds.yaml': NAMESPACE, 'cert-manager-app.yaml': NAMESPACE })).toEqual(
    [],
  )
})

test('the user’s own chart may have a HelmChartConfig', () => {
  const chart = 'apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: shop, namespace: shop}\n'
  const config = chart.replace('HelmChart', 'HelmChartConfig')
  expect(manifestFaults({ 'a.yaml': config, 'b.yaml': chart })).toEqual([])
})

test('files are spread over commands', () => {
  const text = 'x'.repeat(10_000)
  const files = Object.fromEntries(['a', 'b', 'c', 'd'].map((name) => [name, text]))
  expect(manifestBatches(files).map((batch) => batch.map(([name]) => name))).toEqual([
    ['a', 'b'],
    ['c', 'd'],
  ])
  expect(manifestBatches({})).toEqual([])
})
