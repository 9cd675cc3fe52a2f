import { createHash } from 'node:crypto'
import * as z from 'zod'
import { at } from '../../decisions/cilium/cilium-rules.ts'
import { valuesContentOf } from '../../decisions/cilium/cilium-values.ts'
import { CHARTS } from '../../decisions/rke2/rke2-charts.ts'
import { didYouMean } from '../../decisions/values/did-you-mean.ts'
import { goScalar } from '../../decisions/values/go-scalar.ts'
import { readYaml, type Yaml, type YamlPath } from '../../decisions/values/read-yaml.ts'
import { textForKubernetes } from '../../decisions/values/write-yaml.ts'
import { isObject, type YamlObject } from '../../decisions/values/yaml-object.ts'
import { type TextFiles, textFiles } from '../../runtime/text-files.ts'

/** A file travels in a command, which also needs room for the script. */
const MAX_MANIFEST = 28_000

/**
 * Names in the same directory that a file must not have: RKE2 writes, or deletes, the files of its charts, also of those that it doesn't
 * install, and deletes those of k3s' components. This action writes the last three.
 */
const TAKEN = [
  ...CHARTS,
  ...['rke2-calico', 'rke2-calico-crd', 'rke2-canal', 'rke2-flannel'],
  ...['ccm', 'coredns', 'servicelb'],
  ...['rke2-cilium-config', 'rke2-action-storage', 'rke2-action-cloud-provider'],
]

/** RKE2 tracks the objects of a file in an Addon with this name (k3s-io/k3s, pkg/deploy/controller.go). */
export const addonOf = (file: string) => file.split('.')[0] ?? ''

/** As RKE2 records it in an Addon. */
export const checksumOf = (text: string): string => createHash('sha256').update(text).digest('hex')

/** Whether RKE2 has these very files. @param checksums by the name of each Addon; empty until all its objects are applied */
export const matchesAddons = (files: TextFiles, checksums: Readonly<Record<string, string>>): boolean =>
  Object.entries(files).every(([file, text]) => {
    const checksum = checksums[addonOf(file)]
    return checksum === '' || checksum === checksumOf(text)
  })

/** What is wrong with the manifests, as sentences that begin with the file's name. */
export function manifestFaults(files: TextFiles): string[] {
  const objects = Object.entries(files).map(([file, text]) => ({ file, ...readObjects(text) }))
  const charts = [
    ...CHARTS,
    ...objects.flatMap(({ values }) =>
      values.flatMap((one) => (one['kind'] === 'HelmChart' ? String(at(one, 'metadata.name')) : [])),
    ),
  ]
  return objects.flatMap(({ file, values, lines, faults }) =>
    [
      ...nameFaults(file, Object.keys(files)),
      ...faults,
      ...values.flatMap((one, at) => objectFault(one, charts).map((fault) => `line ${lines[at]}: ${fault}`)),
    ].map((fault) => `${file}: ${fault}`),
  )
}

/** RKE2 ignores, deletes or mixes up files with other names, and only its log says so. */
function nameFaults(file: string, all: readonly string[]): string[] {
  const addon = addonOf(file)
  if (!/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(addon) || !/^[\w.-]+$/.test(file))
    return [
      'the part of the name before the first "." may only have up to 63 lowercase letters, digits and "-". Rename the file',
    ]
  if ([addon, file.replace(/\.\w+$/, '')].some((name) => TAKEN.includes(name)))
    return [
      `RKE2 or rke2-action overwrites or deletes a file of this name. Rename it, for example to own-${file}`,
    ]
  const same = all.slice(0, all.indexOf(file)).find((other) => addonOf(other) === addon)
  return same
    ? [
        `RKE2 would delete the objects in ${same}, because both names begin with "${addon}.". Rename one of them`,
      ]
    : []
}

function sizeFaults(text: string): string[] {
  const size = Buffer.byteLength(text)
  return size > MAX_MANIFEST
    ? [
        `has ${size} bytes, but at most ${MAX_MANIFEST} are allowed. Split it, or apply it with kubectl afterwards`,
      ]
    : []
}

/** All objects in valid manifests, also those in lists. */
export const objectsIn = (files: TextFiles): YamlObject[] =>
  Object.values(files).flatMap((text) => readObjects(text).values.flatMap(itemsOf))

/** The names of the charts that valid manifests configure. */
export const chartConfigsIn = (files: TextFiles): string[] =>
  objectsIn(files).flatMap((one) =>
    one['kind'] === 'HelmChartConfig' ? String(at(one, 'metadata.name')) : [],
  )

const itemsOf = (one: YamlObject): YamlObject[] =>
  one['kind'] === 'List' && Array.isArray(one['items']) ? one['items'].filter(isObject) : [one]

/** @returns also the text for RKE2 */
function readObjects(given: string): {
  text: string
  values: YamlObject[]
  lines: number[]
  faults: string[]
} {
  const [tooLarge] = sizeFaults(given)
  const read = tooLarge ? { fault: tooLarge } : readManifest(given)
  if ('fault' in read) return { text: given, values: [], lines: [], faults: [read.fault] }
  const found = read.documents.filter(({ value }) => value !== null)
  const objects = found.filter(({ value }) => isObject(value))
  return {
    text: read.text,
    values: objects.map(({ value }) => value as YamlObject),
    lines: objects.map(({ line }) => line),
    faults: [
      ...sizeFaults(read.text).map((fault) => `converted for RKE2, it ${fault}`),
      ...(objects.length < found.length ? ['must have Kubernetes objects only'] : []),
    ],
  }
}

function objectFault(value: YamlObject, charts: readonly string[]): string[] {
  const { apiVersion, kind } = value
  const name = at(value, 'metadata.name')
  if (typeof apiVersion !== 'string' || typeof kind !== 'string')
    return ['an object has no apiVersion or no kind. Both are required']
  if (kind === 'List') return []
  if (typeof name !== 'string') return [`a ${kind} has no metadata.name. Indent name under metadata`]
  return kind === 'HelmChartConfig' ? chartConfigFault(name, value, charts) : []
}

/** RKE2 ignores a HelmChartConfig without a chart of the same name. */
function chartConfigFault(name: string, config: YamlObject, charts: readonly string[]): string[] {
  if (name === 'rke2-cilium') return ['use cilium-values for the HelmChartConfig of rke2-cilium']
  if (!charts.includes(name)) {
    const inRke2 = charts.includes(`rke2-${name}`) ? `: in RKE2 it is rke2-${name}` : ''
    return [
      `the HelmChartConfig ${name} has no chart of that name${inRke2 || didYouMean(name, charts) || ': remove it'}`,
    ]
  }
  if (CHARTS.includes(name) && at(config, 'metadata.namespace') !== 'kube-system')
    return [`the HelmChartConfig ${name} needs namespace: kube-system`]
  const read = valuesContentOf(config)
  return 'fault' in read ? [`the HelmChartConfig ${name}: ${read.fault}`] : []
}

/** Splits files into batches that each fit into one command. */
export function manifestBatches(files: TextFiles): [name: string, text: string][][] {
  const batches: [string, string][][] = []
  let room = 0
  for (const [name, text] of Object.entries(files)) {
    const size = Buffer.byteLength(text)
    if (size > room) {
      batches.push([])
      room = MAX_MANIFEST
    }
    room -= size
    batches.at(-1)?.push([name, text])
  }
  return batches
}

/** Kubernetes manifests: a directory, a file or YAML. Their text reaches RKE2 unchanged, if it can read it. */
export const manifestsInput = z
  .string({ error: 'must be YAML, or the path of a file or directory' })
  .transform((given, context): TextFiles => {
    if (!given) return {}
    const read = textFiles(given, { name: 'own-manifests.yaml', ending: /\.(ya?ml|json)$/ })
    const faults = 'fault' in read ? [read.fault] : manifestFaults(read.files)
    for (const fault of faults) context.addIssue(fault)
    if ('fault' in read || faults.length) return {}
    return Object.fromEntries(
      Object.entries(read.files).map(([file, text]) => [file, readObjects(text).text]),
    )
  })

/** The documents of a manifest, and a text from which RKE2 reads the same. Values have Kubernetes' types, but labels and the like stay as written. */
function readManifest(given: string): (Yaml & { text: string }) | { fault: string } {
  const written = readYaml(given)
  if ('fault' in written) return written
  const read = readYaml(given, (source, path, document) =>
    isText(written.documents[document]?.value, path) ? source : goScalar(source),
  )
  return 'fault' in read ? read : { ...read, text: textForKubernetes(given, read) }
}

/** The ends of paths at which Kubernetes accepts only text. */
const TEXT_IN_ALL =
  /(^|\/)(metadata\/(name|namespace)|(metadata\/(labels|annotations)|matchLabels|nodeSelector)\/[^/]+|env\/\d+\/value)$/

const TEXT_BY_KIND: ReadonlyMap<unknown, RegExp> = new Map([
  ['ConfigMap', /^data\/[^/]+$/],
  ['Service', /^spec\/selector\/[^/]+$/],
])

function isText(object: unknown, path: YamlPath): boolean {
  if (!isObject(object)) return false
  const { kind, items } = object
  if (kind === 'List' && path[0] === 'items' && Array.isArray(items))
    return isText(items[Number(path[1])], path.slice(2))
  // A schema has such names as keys, with flags and numbers below them.
  if (path.includes('openAPIV3Schema')) return false
  const place = path.map((key) => String(key).replaceAll('/', '_')).join('/')
  return TEXT_IN_ALL.test(place) || (TEXT_BY_KIND.get(kind)?.test(place) ?? false)
}
