import type { ClusterSpec } from '../../settings/table/spec.ts'
import type { Rke2Settings } from '../rke2/rke2-settings.ts'
import { agentConfig, configText, serverConfig } from './rke2-config.ts'

/** A change of the configuration on existing nodes. Other keys stay as they are there, even if somebody has changed them by hand. */
export interface ConfigChange {
  /** Top-level keys that are replaced or removed. */
  readonly keys: readonly string[]
  /** Their new values. */
  readonly values: Rke2Settings
}

export const changeText = ({ values }: ConfigChange): string => configText(values)

const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other)

function configChange(befores: readonly Rke2Settings[], after: Rke2Settings): ConfigChange {
  const keys = Object.keys(Object.assign({}, ...befores, after)).filter((key) =>
    befores.some((before) => !isSame(before[key], after[key])),
  )
  return {
    keys,
    values: Object.fromEntries(Object.entries(after).filter(([key]) => keys.includes(key))),
  }
}

/** The list items that a newer release needs in addition: RKE2 adds the values of `key+`. */
function additions(before: Rke2Settings, after: Rke2Settings): ConfigChange {
  const added = Object.entries(after).flatMap(([key, value]) => {
    const known = [before[key] ?? []].flat().map(String)
    const more = Array.isArray(value) ? value.map(String).filter((one) => !known.includes(one)) : []
    return more.length ? [[`${key}+`, more] as const] : []
  })
  return { keys: added.map(([key]) => key), values: Object.fromEntries(added) }
}

interface ConfigTarget {
  /** Exact versions. */
  readonly from: string
  readonly to: string
  /** Names for the servers' certificates, as in `serverConfig`. */
  readonly names: readonly (string | undefined)[]
}

/** How the configuration of servers and agents changes with these settings and this version. @param formers the settings that a node may have now */
export function configChanges(
  formers: readonly ClusterSpec[],
  spec: ClusterSpec,
  { from, to, names }: ConfigTarget,
): Readonly<Record<'server' | 'agent', ConfigChange>> {
  const group = { labels: [], taints: [] }
  const server = (settings: ClusterSpec, rke2Version: string) =>
    serverConfig({ ...settings, rke2Version }, ...names)
  const asked = configChange(
    formers.map((former) => server(former, from)),
    server(spec, from),
  )
  const needed = additions(server(spec, from), server(spec, to))
  return {
    server: { keys: [...asked.keys, ...needed.keys], values: { ...asked.values, ...needed.values } },
    agent: configChange(
      formers.map((former) => agentConfig(group, former)),
      agentConfig(group, spec),
    ),
  }
}

/** What a server changes in a copy of a saved cluster: it has another load balancer, and keeps out of the original's bucket. */
export const changeForCopy = (spec: ClusterSpec, balancer: string | undefined): ConfigChange => ({
  keys: ['tls-san', 'etcd-s3'],
  values: { 'tls-san': serverConfig(spec, balancer)['tls-san'] ?? [] },
})
