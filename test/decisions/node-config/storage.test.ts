import { expect, test } from '@jest/globals'
import { parse, parseAllDocuments } from 'yaml'
import { ownStorageClass, storageManifest } from '../../../src/decisions/node-config/storage.ts'
import { matchesSearch } from '../../../src/platform/aws/leftover.ts'
import { clusterSpec } from '../../../src/settings/table/spec.ts'

const PLACE = { region: 'eu-west-1', tags: { 'rke2-action:cluster': 'pr-42' }, rke2Version: 'v1.35.4+rke2r1' }

function specOf(settings = {}) {
  const read = clusterSpec({ 'cluster-name': 'pr-42', ...settings })
  if ('faults' in read) throw new Error(JSON.stringify(read.faults))
  return read.spec
}

const manifestFor = (settings = {}) => storageManifest(specOf(settings), PLACE, 'retry')

const classText = (more = '', provisioner = 'driver.longhorn.io') =>
  `apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata:\n  name: own\n${more}provisioner: ${provisioner}\n`
const marked = (key: string, value = '"true"') => `  annotations: { ${key}: ${value} }\n`
const DEFAULT = 'storageclass.kubernetes.io/is-default-class'

test('a cluster has one default StorageClass, whose volumes are created where their pod runs', () => {
  const objects = parseAllDocuments(manifestFor()).map((document) => document.toJS())
  expect(objects.filter(({ kind }) => kind === 'StorageClass')).toEqual([
    expect.objectContaining({
      metadata: { name: 'local-path', annotations: { [DEFAULT]: 'true', defaultVolumeType: 'local' } },
      volumeBindingMode: 'WaitForFirstConsumer',
    }),
  ])
})

test('its images come from the registry of RKE2’s own images', () => {
  const imagesIn = (text: string) => [...text.matchAll(/"?image"?: ?"?([^\s"]+)/g)].map(([, image]) => image)
  expect(imagesIn(manifestFor())).toEqual([
    expect.stringMatching(/^docker\.io\/rancher\/mirrored-library-busybox:/),
    expect.stringMatching(/^docker\.io\/rancher\/local-path-provisioner:/),
  ])
  const settings = { 'rke2-config': { 'system-default-registry': 'registry.example.com' } }
  for (const image of imagesIn(manifestFor(settings)))
    expect(image).toMatch(/^registry\.example\.com\/rancher\//)
})

test.each([
  [classText(), undefined],
  [classText(marked(DEFAULT, '"false"')), undefined],
  [classText(marked(DEFAULT)), 'own'],
  [classText(marked('storageclass.beta.kubernetes.io/is-default-class')), 'own'],
  [classText('', 'rancher.io/local-path'), 'own'],
  [
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: [{ kind: 'StorageClass', provisioner: 'rancher.io/local-path', metadata: { name: 'own' } }],
    }),
    'own',
  ],
])('a StorageClass in manifests replaces ours if both can’t exist or it is the default: %j', (text, own) => {
  const manifests = { 'own.yaml': text }
  expect(ownStorageClass(specOf({ manifests }))).toBe(own)
  expect(manifestFor({ manifests }) === '').toBe(own !== undefined)
})

test('storage: none installs nothing', () => {
  expect(manifestFor({ storage: 'none' })).toBe('')
})

const ebsObjects = (settings = {}) =>
  parseAllDocuments(manifestFor({ storage: 'ebs', ...settings })).map((document) => document.toJS())

test('the EBS driver is installed even if every agent has taints', () => {
  expect(ebsObjects()[0].spec).toMatchObject({ bootstrap: true })
})

test('a failed chart does not uninstall the EBS driver', () => {
  expect(ebsObjects()[0].spec.failurePolicy).toBe('retry')
})

const ebsValues = (settings = {}) => parse(ebsObjects(settings)[0].spec.valuesContent)

test('the class for EBS is the default one unless there is another', () => {
  const { storageClasses } = ebsValues()
  expect(storageClasses[0].annotations).toEqual({ [DEFAULT]: 'true' })
  const manifests = { 'own.yaml': classText(marked(DEFAULT)) }
  expect(ebsValues({ manifests }).storageClasses[0].annotations).toEqual({ [DEFAULT]: 'false' })
})

test('a StorageClass in manifests with the same name stays, as Helm would not replace it', () => {
  const manifests = { 'own.yaml': classText('', 'ebs.csi.aws.com').replace('name: own', 'name: gp3') }
  expect(ebsValues({ manifests }).storageClasses).toEqual([])
})

test('teardown and sweep find EBS volumes by the tags that the driver sets', () => {
  const { args } = ebsObjects().at(-1).spec.template.spec.containers[0]
  const [, key, value] = args.find((one) => one.startsWith('--extra-tags=')).split('=')
  const tags = { [key]: value }
  expect(
    [{ cluster: 'pr-42' }, { cluster: 'pr-4' }, {}].map((search) => matchesSearch(tags, search)),
  ).toEqual([true, false, true])
})

test('tags that keep the EBS driver from starting are refused with it only', () => {
  const settings = { 'cluster-name': 'pr-42', tags: ['kubernetes.io/team=a', 'team=b'] }
  expect(clusterSpec({ ...settings, storage: 'ebs' })).toEqual({
    faults: [{ input: 'tags', message: expect.stringContaining('"kubernetes.io/team=a"') }],
  })
  expect(clusterSpec(settings)).toHaveProperty('spec')
})

test('the EBS controller runs on the servers’ own network, in the place of the chart’s', () => {
  const objects = ebsObjects()
  expect(objects[0].spec.set).toEqual({ nodeComponentOnly: 'true' })
  expect(objects.at(-1).spec.template.spec).toMatchObject({
    hostNetwork: true,
    nodeSelector: { 'node-role.kubernetes.io/control-plane': 'true' },
  })
})
