import { createHash } from 'node:crypto'
import * as z from 'zod'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { isOwnMachine } from '../../decisions/state/nodes.ts'
import { asciiJson } from '../../decisions/values/ascii-json.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { type AgentGroup, agentGroups, DEFAULT_GROUP } from '../values/agent-groups.ts'

const outdated = z.object({
  setting: z.string(),
  /** Hash of the value that these machines have. */
  has: z.string(),
  /** From `shortId`. */
  machines: z.array(z.string()),
})
type Outdated = z.output<typeof outdated>

const appliedRecord = z.object({
  /** The machines that are older than a setting. */
  outdated: z.array(outdated).optional().catch(undefined),
  /** The settings for which a run has ordered the restart or replacement of those machines. The next `up` finishes that. */
  ordered: z.array(z.string()).optional().catch(undefined),
  /** The former items of lists, such as `tags`, that resources may still have. A list is named here until `up` has applied its new value. */
  former: z.record(z.string(), z.array(z.string())).optional().catch(undefined),
  /** The settings that each config file has set, by the file's id. */
  files: z.record(z.string(), z.array(z.string())).optional().catch(undefined),
  /** Set from the beginning of a restore until the cluster has started. */
  isRestoring: z.literal(true).optional().catch(undefined),
})

/** What a cluster really got, where neither its settings nor AWS show that. It is stored with the settings. */
export type AppliedRecord = z.output<typeof appliedRecord>

export const readApplied = (settingsText = '{}'): AppliedRecord =>
  appliedRecord.parse(JSON.parse(settingsText))

/** The stored settings with these parts of the record replaced. */
export function withApplied(settingsText: string, record: AppliedRecord): string {
  const merged: AppliedRecord = { ...JSON.parse(settingsText), ...record }
  const empty = COLLECTIONS.filter((key) => !Object.keys(merged[key] ?? {}).length)
  return asciiJson({ ...merged, ...Object.fromEntries(empty.map((key) => [key, undefined])) })
}

const COLLECTIONS = ['outdated', 'ordered', 'former', 'files'] as const

/** Short, because the stored settings travel to the servers in a command. */
export const shortId = ({ instanceId }: Pick<ClusterNode, 'instanceId'>): string => instanceId.slice(-8)

export const hashValue = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify([value]))
    .digest('hex')
    .slice(0, 12)

/** Undefined for a server, and for an agent whose group the settings don't have. */
export const findGroup = (
  spec: ClusterSpec,
  { role, group = DEFAULT_GROUP }: ClusterNode,
): AgentGroup | undefined =>
  role === 'agent' ? agentGroups(spec).find(({ name }) => name === group) : undefined

/** For each setting that a machine gets only once, the value that it would get now. Undefined if nothing is asked of it. */
const GIVEN_ONCE: Readonly<Record<string, (spec: ClusterSpec, node: ClusterNode) => unknown>> = {
  'volume-size': (spec) => spec.volumeSize,
  image: (spec, node) => findGroup(spec, node)?.image ?? spec.image,
  'agent-capacity-type': (spec, node) => findGroup(spec, node)?.capacityType,
  'tailscale-server': (spec) => spec.tailscaleServer ?? '',
  // The user's own machines get these two in each run.
  'node-proxy': (spec, node) => (isOwnMachine(node) ? undefined : spec.nodeProxy),
  'node-ca': (spec, node) => (isOwnMachine(node) ? undefined : spec.nodeCa),
  registries: (spec) => spec.registries,
  'node-setup': (spec, node) => {
    const group = spec.nodeGroups.find(({ name }) => name === findGroup(spec, node)?.name)
    return `${spec.nodeSetup}${group?.['node-setup'] ?? ''}` || undefined
  },
}

/** These reach a machine when RKE2 first starts on it, and the others at its launch. */
export const GIVEN_AT_START: readonly string[] = ['registries', 'node-setup']

/**
 * The outdated machines after a change of settings. A machine keeps the value that it had before the first change.
 * @param isComparable whether `from` has what the machines got of a setting
 */
export function findOutdated(
  earlier: readonly Outdated[],
  nodes: readonly ClusterNode[],
  { from, to, isComparable }: { from: ClusterSpec; to: ClusterSpec; isComparable(name: string): boolean },
): Outdated[] {
  return Object.entries(GIVEN_ONCE).flatMap(([setting, valueOn]) => {
    const machinesByValue = new Map<string, string[]>()
    for (const node of nodes) {
      const id = shortId(node)
      const recorded = earlier.find((entry) => entry.setting === setting && entry.machines.includes(id))
      const has = recorded?.has ?? (isComparable(setting) && hashValue(valueOn(from, node)))
      const wanted = valueOn(to, node)
      if (has && wanted !== undefined && has !== hashValue(wanted))
        machinesByValue.set(has, [...(machinesByValue.get(has) ?? []), id])
    }
    return [...machinesByValue].map(([has, machines]) => ({ setting, has, machines }))
  })
}

/** The stored settings once all machines have a setting. */
export function withoutOutdated(settingsText: string, name: string): string {
  const { outdated = [] } = readApplied(settingsText)
  return withApplied(settingsText, { outdated: outdated.filter(({ setting }) => setting !== name) })
}
