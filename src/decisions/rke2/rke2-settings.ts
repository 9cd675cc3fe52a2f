import type { Role } from '../state/nodes.ts'
import { didYouMean, isMisspelling } from '../values/did-you-mean.ts'
import { secondsOf } from '../values/go-duration.ts'
import { KEYS } from './rke2-keys.ts'
import { isCoveredByTables } from './rke2-releases.ts'
import { listFault, mayBeNewChart, unknownChartFault, valueFault, valueSentence } from './rke2-values.ts'

/** Settings of RKE2 by key, as in its config.yaml. A key that ends in `+` adds to the values of an earlier file. */
export type Rke2Settings = Readonly<Record<string, string | number | boolean | readonly string[]>>

type Type = 'text' | 'flag' | 'number' | 'duration' | 'list' | 'k3s'

export interface Key {
  /** `k3s`: only k3s has it. */
  readonly type: Type
  readonly roles: 'both' | Role
  /** The first patch with this key, for minors whose first release did not have it. Infinity if none has it. */
  readonly since: ReadonlyMap<number, number>
}

/** Parses the lines of rke2-keys.ts: `name type roles since`. */
export function readKeys(text: string): Map<string, Key> {
  const lines = text.trim().split('\n')
  return new Map(
    lines.map((line) => {
      const [name = '', type, roles, since = ''] = line.split(' ')
      const patches = since.split(',').map((one): [number, number] => {
        const [minor, patch] = one.split('.')
        return [Number(minor), patch === 'none' ? Number.POSITIVE_INFINITY : Number(patch)]
      })
      return [name, { type, roles, since: new Map(since ? patches : []) } as Key]
    }),
  )
}

export const rke2Keys: ReadonlyMap<string, Key> = readKeys(KEYS)

export const isRke2Key = (name: string): boolean => (rke2Keys.get(name)?.type ?? 'k3s') !== 'k3s'

/** Whether agents have this setting. RKE2 only accepts system-default-registry there to say that it is not supported. */
const isForAgents = (name: string) =>
  rke2Keys.get(name)?.roles !== 'server' && name !== 'system-default-registry'

/** The settings that a role has: RKE2's agents only warn about those of servers. */
export const settingsOf = (role: Role, all: Rke2Settings): Rke2Settings =>
  role === 'server'
    ? all
    : Object.fromEntries(Object.entries(all).filter(([key]) => isForAgents(withoutPlus(key))))

export const withoutPlus = (key: string) => key.replace(/\+$/, '')

const PER_NODE = 'it differs between nodes, and each gets its own: remove it'
const JOIN_TOKEN = 'each cluster gets its own token, which is kept in Parameter Store: remove it'
const EVERY_SERVER = 'every server runs the whole control plane and etcd: remove it'
const RESET = 'it is for repairing an existing cluster, on the node itself: remove it'
const ETCD = 'the cluster keeps its data in etcd on its servers: remove it'
const NO_KUBE_PROXY = 'Cilium replaces kube-proxy, so it has no effect: remove it, or use cilium-values'

/** Settings that this action makes itself, or that its clusters can't have. */
const REFUSED: Readonly<Record<string, string>> = {
  token: JOIN_TOKEN,
  'token-file': JOIN_TOKEN,
  'agent-token': JOIN_TOKEN,
  'agent-token-file': JOIN_TOKEN,
  server: 'each node gets the address of a server that has joined: remove it',
  config: 'it has no effect in a file: remove it',
  'node-name': 'nodes are named after cluster-name: remove it',
  'with-node-id': 'nodes are named after cluster-name: remove it',
  'node-name-from-cloud-provider-metadata': 'nodes are named after cluster-name: remove it',
  'node-ip': PER_NODE,
  'node-external-ip': PER_NODE,
  'node-internal-dns': PER_NODE,
  'node-external-dns': PER_NODE,
  'advertise-address': PER_NODE,
  'bind-address': 'the load balancer and the other nodes must reach RKE2: remove it',
  'data-dir': 'RKE2 is installed in /var/lib/rancher/rke2: remove it, and use volume-size for a larger disk',
  'write-kubeconfig': 'rke2-action reads the kubeconfig from its usual place: remove it',
  'private-registry': 'remove it, and give that file to the input registries',
  'lb-server-port': 'Cilium reaches the API through the default port: remove it',
  'disable-agent': EVERY_SERVER,
  'disable-apiserver': EVERY_SERVER,
  'disable-controller-manager': EVERY_SERVER,
  'disable-etcd': EVERY_SERVER,
  'disable-scheduler': EVERY_SERVER,
  'cluster-reset': RESET,
  'cluster-reset-restore-path': RESET,
  'datastore-endpoint': ETCD,
  'datastore-cafile': ETCD,
  'datastore-certfile': ETCD,
  'datastore-keyfile': ETCD,
  'kube-proxy-arg': NO_KUBE_PROXY,
  'kube-proxy-image': NO_KUBE_PROXY,
  'kube-proxy-extra-env': NO_KUBE_PROXY,
  'kube-proxy-extra-mount': NO_KUBE_PROXY,
}

/** k3s-io/k3s, pkg/cli/cmds. Flags are false by default. */
const RKE2_DEFAULTS: Readonly<Record<string, string>> = {
  'bind-address': '0.0.0.0',
  'data-dir': '/var/lib/rancher/rke2',
  'lb-server-port': '6444',
  'write-kubeconfig': '/etc/rancher/rke2/rke2.yaml',
}

/** Whether a setting that can't be changed only repeats RKE2's default. */
export const isRedundant = (key: string, value: unknown): boolean =>
  Object.hasOwn(REFUSED, key) &&
  String(value) === (rke2Keys.get(key)?.type === 'flag' ? 'false' : RKE2_DEFAULTS[key])

const TYPE_FAULTS: Readonly<Record<Type, (value: string) => string | undefined>> = {
  text: (value) => (value ? undefined : 'has no value: set one, or remove the line'),
  flag: (value) => (/^(true|false)$/i.test(value) ? undefined : 'must be true or false'),
  number: (value) => (/^\d+$/.test(value) ? undefined : 'must be a whole number'),
  duration: (value) =>
    Number.isNaN(secondsOf(value)) ? 'must be a duration, such as 90s, 5m or 1h30m' : undefined,
  list: (value) => (value ? undefined : 'has an empty item: remove it'),
  k3s: () => undefined,
}

/** Whether a release that is newer than our tables may have this setting. */
const mayBeNewKey = (name: string): boolean =>
  !rke2Keys.has(name) &&
  !(name in Object.prototype) &&
  /^[a-z][a-z\d-]*$/.test(name) &&
  !isMisspelling(name, [...rke2Keys.keys()])

/** RKE2 passes any value to its flag as text, so a new setting is either a text or a list of them. */
export function keyOf(key: string, value: unknown): Pick<Key, 'type'> | undefined {
  const name = withoutPlus(key)
  if (!mayBeNewKey(name)) return rke2Keys.get(name)
  return { type: Array.isArray(value) || key !== name ? 'list' : 'text' }
}

/** What is wrong with one line of a config.yaml in any release. @param role whose file it is; undefined for all nodes */
export function rke2SettingFaults(key: string, value: unknown, role?: Role): string[] {
  const name = withoutPlus(key)
  const known = keyOf(key, value)
  if (!known || known.type === 'k3s') return [`${quote(key)} ${unknownFault(name)}`]
  const refused = REFUSED[name]
  if (refused) return [`${quote(key)} can’t be set: ${refused}`]
  if (role === 'agent' && !isForAgents(name))
    return [`${quote(key)} is a server setting: move it to rke2-server-config`]
  if (key !== name && known.type !== 'list')
    return [`${quote(key)} takes a single value, but + appends to a list: write ${name}`]
  const values = Array.isArray(value) ? value : [value ?? '']
  if (Array.isArray(value) && known.type !== 'list') return [`${quote(key)} must be one value, not a list`]
  if (values.some((one) => typeof one === 'object'))
    return [
      `${quote(key)} must be ${known.type === 'list' ? 'a list of strings' : 'one value'}, without keys below it`,
    ]
  const texts = values.map(String)
  const faults = texts.flatMap((text) => {
    const fault = TYPE_FAULTS[known.type](text) ?? valueFault(name, text)
    if (fault) return `${quote(key)} ${fault}`
    const sentence = valueSentence(name, text)
    return sentence ? `${quote(key)}: ${sentence}` : []
  })
  const ofList = listFault(key, texts.flatMap(splitItems))
  return ofList ? [...faults, `${quote(key)} ${ofList}`] : faults
}

export const splitItems = (text: string): string[] => text.split(',').map((item) => item.trim())

const quote = (key: string) => `"${key}"`

const RENAMED: Readonly<Record<string, string>> = {
  'kube-controller-arg': 'kube-controller-manager-arg',
  'kube-cloud-controller-arg': 'kube-cloud-controller-manager-arg',
}

function unknownFault(name: string): string {
  const renamed = Object.hasOwn(RENAMED, name) && RENAMED[name]
  if (renamed) return `is called ${renamed} in RKE2`
  if (rke2Keys.has(name)) return 'is a k3s setting that RKE2 does not have: remove it'
  const known = [...rke2Keys.keys()].filter(isRke2Key)
  return `is not an RKE2 setting${didYouMean(name, known, name.length < 5 ? 1 : 2) || ': remove it'}`
}

/** Values that a setting has only since a patch of these minors; later minors always had them. Earlier patches exit with an error. */
const NEW_VALUES: Readonly<Record<string, ReadonlyMap<number, number>>> = {
  // rancher/rke2, pkg/cli/cmds/profile_linux.go: validateProfile.
  'profile: etcd': new Map([
    [30, 14],
    [31, 10],
    [32, 6],
    [33, 2],
  ]),
}

/** A sentence for each setting and disabled chart that no release in our tables has, although a newer one may. */
export const unknownSettings = (settings: Rke2Settings): string[] =>
  Object.entries(settings).flatMap(([key, value]) => {
    const name = withoutPlus(key)
    if (mayBeNewKey(name)) return `${quote(key)} ${unknownFault(name)}`
    const charts = name === 'disable' ? [value].flat().map(String) : []
    return charts.filter(mayBeNewChart).map((chart) => `${quote(key)} ${unknownChartFault(chart)}`)
  })

/**
 * Settings that this release does not have yet. None for a release that is newer than our tables, since patches add settings too.
 * @param version as far as it is known: v1.33.2+rke2r1, v1.33, stable
 */
export function tooNewSettings(settings: Rke2Settings, version = ''): string[] {
  const [, minor, patch] = /^v1\.(\d+)\.(\d+)/.exec(version) ?? []
  if (!isCoveredByTables(version)) return []
  const later = Object.entries(settings).flatMap(([key, value]) => {
    const line = `${withoutPlus(key)}: ${value}`
    const since = (NEW_VALUES[line] ?? rke2Keys.get(withoutPlus(key))?.since)?.get(Number(minor)) ?? 0
    const what = NEW_VALUES[line] ? line : key
    if (since === Number.POSITIVE_INFINITY) return `"${what}" does not exist in RKE2 v1.${minor}`
    return Number(patch) < since ? `"${what}" needs RKE2 v1.${minor}.${since}, and this is ${version}` : []
  })
  return [...unknownSettings(settings), ...later]
}

/** As RKE2 merges its files: a later value replaces an earlier one, and `key+` adds to it. */
export function mergeSettings(...files: readonly Rke2Settings[]): Rke2Settings {
  const merged: Record<string, Rke2Settings[string]> = {}
  for (const [key, value] of files.flatMap(Object.entries<Rke2Settings[string]>)) {
    const name = key.replace(/\+$/, '')
    merged[name] = key === name ? value : [merged[name] ?? [], value].flat().map(String)
  }
  return merged
}

/** The input in which the user has set one of these keys for servers. @param serverConfig the value of rke2-server-config */
export const serverInput = (serverConfig: Rke2Settings | undefined, ...keys: readonly string[]): string =>
  Object.keys(serverConfig ?? {}).some((key) => keys.includes(withoutPlus(key)))
    ? 'rke2-server-config'
    : 'rke2-config'
