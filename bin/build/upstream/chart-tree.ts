import { parse } from 'yaml'
import { isObject } from '../../../src/decisions/values/yaml-object.ts'

/** Keys of a chart's values. `{}` is a value, or a map that accepts any key. */
export interface ChartTree {
  readonly [key: string]: ChartTree
}

type Growing = { [key: string]: Growing }

// Kubernetes objects that the templates copy as a whole. Their defaults contain only a few of the valid keys.
const FREE =
  /^(affinity|nodeSelector|resources|seLinuxOptions|updateStrategy|matchLabels)$|([aA]nnotations|[lL]abels|[sS]ecurityContext)$/

// Deeper keys are rarely set, and are not validated.
const LEVELS = 4

// Keys that the templates use, but values.yaml lacks or has in the wrong place.
const UNMENTIONED =
  `clusterHealthPort enableTunnelBIGTCP sessionAffinity nonIdempotentAnnotations ipMasqAgent.config cni.externalRouting gke.disableDefaultSnat
k8s.serviceProxyName loadBalancer.standalone loadBalancer.reflectorWaitTime loadBalancer.protocolDifferentiation monitor.eventTypes
monitor.resources nodePort.directRoutingDevice nodeinit.reconfigureKubelet nodeinit.removeCbrBridge nodeinit.revertReconfigureKubelet
hubble.export.aggregationInterval hubble.export.fileCompress hubble.export.fileMaxBackups hubble.export.fileMaxSizeMb
operator.image.alibabacloudDigest operator.image.awsDigest operator.image.azureDigest operator.image.genericDigest
clustermesh.disableKubernetesHostAliases clustermesh.apiserver.tls.auto.schedule`.split(/\s+/)

// Comments that look like keys, but are examples for the key before them, or prose.
const NO_KEYS = new Set(
  'ref https type minimum maximum emptyDir runAsUser config tableSize hashSeed'.split(' '),
)

/** All keys of the values.yaml of Cilium's chart. */
export function treeOf(text: string): ChartTree {
  const tree = treeOfValues(parse(text) as Record<string, unknown>)
  for (const path of [...commentedKeys(text), ...UNMENTIONED.map((one) => one.split('.'))]) add(tree, path)
  return tree
}

const treeOfValues = (values: Record<string, unknown>, level = 1): Growing =>
  Object.fromEntries(
    Object.entries(values).map(([key, value]) => [
      key,
      isObject(value) && !FREE.test(key) && level < LEVELS ? treeOfValues(value, level + 1) : {},
    ]),
  )

/** Nothing to add below a map that accepts any key. */
function add(tree: Growing, [key = '', ...below]: readonly string[]): void {
  const inner = tree[key]
  if (!below.length) tree[key] ??= {}
  else if (inner && Object.keys(inner).length) add(inner, below)
}

/** Finds `# key: value`: a key of the chart without a default. */
function commentedKeys(text: string): string[][] {
  const found: string[][] = []
  let parents: { indent: number; key: string }[] = []
  for (const line of text.replaceAll(/^ *# @schema$.*?^ *# @schema$/gms, '').split('\n')) {
    const [, indent = '', mark, key] = /^( *)(# ?)?([a-z]\w*):(?! [A-Z])/.exec(line) ?? []
    if (key === undefined || (mark && NO_KEYS.has(key))) continue
    parents = parents.filter((parent) => parent.indent < indent.length)
    if (mark) found.push([...parents.map((parent) => parent.key), key])
    else parents.push({ indent: indent.length, key })
  }
  return found
}

/** The paths of `tree` that `other` lacks: of a group that is missing as a whole, only the group. */
export const pathsOnlyIn = (tree: ChartTree, other: ChartTree, place = ''): string[] =>
  Object.entries(tree).flatMap(([key, below]) => {
    const there = other[key]
    if (!there) return `${place}${key}`
    // A value in one, and a group in the other.
    return Object.keys(there).length ? pathsOnlyIn(below, there, `${place}${key}.`) : []
  })
