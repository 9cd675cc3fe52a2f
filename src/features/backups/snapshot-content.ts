import { createHash } from 'node:crypto'
import * as z from 'zod'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import type { Kinds } from './backup-record.ts'
import { bytesFields, type EtcdWrite } from './etcd-database.ts'

/** What a snapshot says about its cluster. */
export interface SnapshotContent {
  readonly revision: number
  readonly kinds: Kinds
  /** RKE2's encrypted CAs and keys, by their key in etcd. */
  readonly bootstrap: Readonly<Record<string, string>>
  /** The version of the newest server; undefined if none runs RKE2. */
  readonly rke2Version: string | undefined
  readonly ranges: Readonly<Record<'cluster-cidr' | 'service-cidr', string>>
  readonly cni: string
}

const NODES = '/registry/minions/'
const BOOTSTRAP = '/bootstrap/'

/** @param until the revision to look at; default is the last one */
export function snapshotContent(
  writes: Iterable<EtcdWrite>,
  until = Number.POSITIVE_INFINITY,
): SnapshotContent {
  const objects = new Map<string, { hash: string; text: string; isServer: boolean }>()
  let revision = 0
  for (const { key, value, revision: at } of writes) {
    if (at > until) break
    revision = at
    const text = key.startsWith(NODES) || key.startsWith(BOOTSTRAP) ? String(value) : ''
    if (value)
      objects.set(key, { hash: sha256(value), text, isServer: key.startsWith(NODES) && isServer(value) })
    else objects.delete(key)
  }
  const below = (prefix: string) => [...objects].filter(([key]) => key.startsWith(prefix))
  const nodes = below(NODES).map(([, node]) => node)
  // An agent writes its own Node, and must not choose the settings of the restored servers.
  const trusted = nodes.some((node) => node.isServer) ? nodes.filter((node) => node.isServer) : nodes
  return {
    revision,
    kinds: summarize(below('/registry/').map(([key, { hash }]) => [key, hash])),
    bootstrap: Object.fromEntries(below(BOOTSTRAP).map(([key, { text }]) => [key, text])),
    ...settingsOfNodes(trusted.map(({ text }) => text)),
  }
}

// A kubelet may not set this label (NodeRestriction).
const SERVER_LABEL = 'node-role.kubernetes.io/control-plane'
const jsonServer = z.object({ metadata: z.object({ labels: z.object({ [SERVER_LABEL]: z.string() }) }) })
const PROTOBUF = 'k8s\0'
// Unknown.raw, Node.metadata, ObjectMeta.labels, and the key of an entry (generated.proto of k8s.io/apimachinery and k8s.io/api).
const LABEL_KEYS = [2, 1, 11, 1]

function isServer(node: Buffer): boolean {
  if (String(node.subarray(0, PROTOBUF.length)) !== PROTOBUF)
    return jsonServer.safeParse(parseJson(String(node))).success
  const inner = (messages: Buffer[], field: number) =>
    messages.flatMap(bytesFields).flatMap(([number, bytes]) => (number === field ? [bytes] : []))
  return LABEL_KEYS.reduce(inner, [node.subarray(PROTOBUF.length)]).some(
    (key) => String(key) === SERVER_LABEL,
  )
}

const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest('hex')

/** Counts and hashes the objects by kind, exactly as lib/objects.py does for a running etcd. */
function summarize(objects: readonly (readonly [key: string, hash: string])[]): Kinds {
  const byKind = new Map<string, string[]>()
  for (const [key, hash] of objects) {
    const [, , first = '', second] = key.split('/')
    const kind = first.includes('.') ? `${second}.${first}` : first.replace(/^minions$/, 'nodes')
    const hashes = byKind.get(kind) ?? []
    hashes.push(sha256(`${key} ${hash}`))
    byKind.set(kind, hashes)
  }
  return Object.fromEntries(
    [...byKind].map(([kind, hashes]) => [
      kind,
      { count: hashes.length, hash: sha256(hashes.sort().join('')).slice(0, 16) },
    ]),
  )
}

/** Strings are readable in protobuf too. RKE2 lists a node's whole configuration in its annotation rke2.io/node-args. */
function settingsOfNodes(nodes: readonly string[]): Pick<SnapshotContent, 'rke2Version' | 'ranges' | 'cni'> {
  const argument = (name: string) => {
    const pattern = new RegExp(`"--${name}[\\\\",]+([^"\\\\]+)`, 'g')
    return nodes.map((node) => [...node.matchAll(pattern)].map(([, value]) => value).join(',')).find(Boolean)
  }
  // The kubelet's version is in the status, after labels and annotations.
  const versions = nodes.flatMap((node) => node.match(/v1\.\d+\.\d+\+rke2r\d+/g)?.at(-1) ?? [])
  return {
    rke2Version: versions.toSorted(compareVersions).at(-1),
    ranges: {
      'cluster-cidr': argument('cluster-cidr') ?? '10.42.0.0/16',
      'service-cidr': argument('service-cidr') ?? '10.43.0.0/16',
    },
    cni: argument('cni') ?? 'canal',
  }
}
