import * as z from 'zod'
import { compact } from '../../runtime/compact.ts'
import { isObject } from '../values/yaml-object.ts'

/**
 * What a failure concerns, and what a setting touches: `kubelet`, `containerd`, `etcd`, `kube-apiserver` and the other parts of the control plane,
 * `rke2` for all of its configuration, `agents` for what servers don't get, the name of a chart, `dns`, `policies`, `admission`, or the kind and name of an object in a manifest.
 */
export type Concern = string

/** One key that the user has set. */
export const userSetting = z.object({
  /** As messages name it, such as `kubelet-arg max-pods`. Never a value. */
  key: z.string(),
  /** The parts of that name which a program may quote. */
  names: z.array(z.string()),
  /** Only for comparison with a failure's evidence. Never printed. */
  values: z.array(z.string()),
  touches: z.array(z.string()),
  place: z.object({ file: z.string(), line: z.number() }).optional(),
})
export type UserSetting = z.output<typeof userSetting>

type SettingPath = readonly (string | number)[]

/** A document that the user has written. */
export interface SettingSource {
  readonly value: unknown
  placeOf(path: SettingPath): UserSetting['place']
  /** The documents of the value at this path, which may be text or name files. */
  open(path: SettingPath, value: unknown): SettingSource[]
}

/** What RKE2's keys and the inputs configure, by their names (rancher/rke2, pkg/cli/cmds). */
const TOUCHED: readonly (readonly [RegExp, Concern])[] = [
  [/kubelet|^node-|taints$|^protect-kernel|^profile|^egress-selector|^cloud-provider/, 'kubelet'],
  [/snapshotter|runtime|registr|selinux|^pause-image|^nonroot|^node-setup/, 'containerd'],
  [/^etcd-|^control-plane-/, 'etcd'],
  [/apiserver|-address|^egress-selector|^service-|^audit|^pod-security|^control-plane-/, 'kube-apiserver'],
  [/scheduler/, 'kube-scheduler'],
  [/kube-controller-manager|^cluster-cidr/, 'kube-controller-manager'],
  [/cloud-(controller|provider)/, 'cloud-controller-manager'],
  [/^(cni|cluster-cidr|service-cidr|hubble|wireguard)$|kube-proxy/, 'rke2-cilium'],
  [/^pod-security|admission/, 'admission'],
  [/^agent-(taints|labels)$|^node-groups$/, 'agents'],
]

const ABOUT_DNS = /dns|domain|resolv/i

const touchedBy = (key: string): Concern[] => [
  ...TOUCHED.flatMap(([sign, concern]) => (sign.test(key) ? concern : [])),
  ...(ABOUT_DNS.test(key) ? ['dns'] : []),
]

// A long list in a chart's values is one setting, and a few of its values are enough to recognize it.
const MAX_VALUES = 30

const scalarsIn = (value: unknown): string[] =>
  typeof value === 'object' ? Object.values(value ?? {}).flatMap(scalarsIn) : [String(value)]

function toSetting(
  source: SettingSource,
  path: SettingPath,
  setting: Omit<UserSetting, 'place'>,
): UserSetting {
  const place = source.placeOf(path)
  const values = setting.values.filter((value) => value.length <= 200).slice(0, MAX_VALUES)
  return { ...setting, values, ...(place && { place }) }
}

/** Each argument in a list is a setting of its own. */
function listRke2(source: SettingSource): UserSetting[] {
  return Object.entries(isObject(source.value) ? source.value : {}).flatMap(([written, value]) => {
    const key = written.replace(/\+$/, '')
    const items = scalarsIn(value)
    if (!/-arg$|^disable$/.test(key)) {
      const charts = key === 'ingress-controller' ? items.map((name) => `rke2-${name}`) : []
      const touches = [...touchedBy(key), ...charts, 'rke2']
      return toSetting(source, [written], { key, names: [key], values: items, touches })
    }
    return items.map((item, at) => {
      const [, name = '', given = ''] = /^-*([\w.-]*)[^=]*=?(.*)/s.exec(item) ?? []
      return toSetting(source, [written, at], {
        key: `${key} ${name}`,
        names: [name],
        values: compact(given.split(/[,=]/)),
        touches: [...touchedBy(`${key} ${name}`), 'rke2'],
      })
    })
  })
}

function leavesOf(
  value: unknown,
  path: readonly string[] = [],
): { path: readonly string[]; value: unknown }[] {
  if (!isObject(value)) return path.length ? [{ path, value }] : []
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key]))
}

const listValues = (source: SettingSource, title: string, chart: string): UserSetting[] =>
  leavesOf(source.value).map(({ path, value }) =>
    toSetting(source, path, {
      key: `${title} ${path.join('.')}`,
      names: [...path],
      values: scalarsIn(value),
      touches: [chart, ...(ABOUT_DNS.test(chart) ? ['dns'] : [])],
    }),
  )

const ADMISSION = /Admission|Webhook|^(ResourceQuota|LimitRange|PriorityClass|Namespace)$/

function listObject(source: SettingSource): UserSetting[] {
  const { kind, metadata, spec, items } = isObject(source.value)
    ? source.value
    : ({} as Record<string, unknown>)
  if (Array.isArray(items))
    return items.flatMap((item, at) => source.open(['items', at], item).flatMap(listObject))
  const name = String(Object(metadata).name)
  const key = `${kind} ${name}`
  const values =
    kind === 'HelmChartConfig'
      ? source.open(['spec', 'valuesContent'], Object(spec).valuesContent ?? {})
      : undefined
  const ofChart = values?.flatMap((one) => listValues(one, key, name)) ?? []
  if (ofChart.length || !kind) return ofChart
  const touches = compact([
    key,
    String(kind).startsWith('HelmChart') && name,
    String(kind).endsWith('NetworkPolicy') && 'policies',
    ADMISSION.test(String(kind)) && 'admission',
    ABOUT_DNS.test(name) && 'dns',
  ])
  return [toSetting(source, ['kind'], { key, names: [name], values: [], touches })]
}

const listCilium = (source: SettingSource): UserSetting[] =>
  Object(source.value).kind ? listObject(source) : listValues(source, 'cilium-values', 'rke2-cilium')

const LISTS = new Map([
  ['rke2-config', listRke2],
  ['rke2-server-config', listRke2],
  ['rke2-agent-config', listRke2],
  ['cilium-values', listCilium],
  ['manifests', listObject],
])

/** That a server runs says nothing about what only agents get. */
const withRole = (input: string) => (setting: UserSetting) =>
  input === 'rke2-agent-config' ? { ...setting, touches: [...setting.touches, 'agents'] } : setting

/** Whether a setting is a whole file of another program. */
export const isDocument = (name: string): boolean => LISTS.has(name)

/**
 * The keys that can break a cluster, by the name of their input. The settings need not be valid.
 * @param config has a mapping of inputs as its value
 */
export function listUserSettings(config: SettingSource): Record<string, UserSetting[]> {
  const settings = Object.entries(isObject(config.value) ? config.value : {}).map(([name, value]) => {
    const list = LISTS.get(name)
    if (list) return [name, config.open([name], value).flatMap(list).map(withRole(name))]
    // Such a file may have passwords, as `registries` does.
    const values = typeof value === 'string' && !value.includes('\n') ? [value] : []
    return [name, [toSetting(config, [name], { key: name, names: [name], values, touches: touchedBy(name) })]]
  })
  return Object.fromEntries(settings)
}
