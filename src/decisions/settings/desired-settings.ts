import { backupFaults } from '../../features/backups/decisions/backup-faults.ts'
import { agentsIn } from './agent-groups.ts'
import { describeChange } from './describe-change.ts'
import { entries } from './inputs.ts'
import {
  isSame,
  type KnownSettings,
  keptNames,
  type StoredSettings,
  settingsText,
  UNKNOWN,
  unknownIn,
  withoutUnknown,
} from './kept-settings.ts'
import type { Setting, Unapplied } from './setting.ts'
import { validateCombinations } from './setting-combinations.ts'
import type { Fault, Settings } from './settings.ts'
import { type ClusterSpec, camelCase, specOf } from './spec.ts'
import { chosenMachines } from './topology.ts'

/** What a cluster should be after a run. */
export interface Desired {
  readonly spec: ClusterSpec
  readonly faults: readonly Fault[]
  /** A line for each setting that changes, with the keys that it adds, changes or removes. */
  readonly changed: readonly string[]
  /** Changed settings that existing resources don't get. */
  readonly unapplied: readonly string[]
  /** Settings that `spec` has a default for, because the cluster's value is unknown. */
  readonly unknown: readonly string[]
  /** Settings that wait for a restart of RKE2. */
  readonly pending: readonly string[]
  /** The settings that nodes may still have until that restart. */
  readonly formers: readonly ClusterSpec[]
  /** The settings to store before any node gets a change, and those for when all nodes have restarted. */
  readonly after: string
  readonly afterRestart: string
}

interface Situation {
  /** Whether the cluster has machines. Until then the user may choose anything. */
  readonly exists: boolean
  /** Whether the run restarts RKE2 on the nodes. */
  readonly restarts?: boolean | undefined
  /** The settings that the action has as inputs. Their defaults are stored, so that a later release can't change them. */
  readonly names: readonly string[]
}

/** The one place that merges what is stored with what the user gave. What the user left out stays. */
export function desiredSettings(
  stored: StoredSettings,
  chosen: KnownSettings,
  { exists, restarts, names }: Situation,
): Desired {
  const isSameTopology = [undefined, stored.settings['topology']].includes(chosen['topology'])
  // Clusters of release 2e1b13ca or earlier have no key, and their nodes may use none.
  const withoutKey = exists && 'kms-key' in chosen && { 'kms-key': undefined }
  // Another topology selects other machines, numbers and links.
  const kept: KnownSettings = exists || isSameTopology ? { ...withoutKey, ...stored.settings } : {}
  const unfinished = exists ? stored.pending : []
  const asked: KnownSettings = {
    ...(restarts && unfinished.at(-1)),
    ...(exists && !isSameTopology && chosenMachines(chosen)),
    ...chosen,
  }
  const differing = Object.keys(asked).filter(
    (name) => exists && name in kept && !isSame(asked[name], kept[name]),
  )
  const fixed = differing.filter((name) => unappliedChange(name)?.fixed)
  const { agents, ...merged }: KnownSettings = { ...kept, ...asked, ...pick(kept, fixed) }
  // The groups have a number of their own.
  const settings =
    agents === undefined || (groupsIn(merged).length && !('agents' in chosen))
      ? merged
      : { ...merged, agents }
  const spec = toSpec(settings)

  const waiting = Object.keys({ ...unfinished.at(-1), ...pick(asked, differing) }).filter(
    (name) => unappliedChange(name)?.restarts,
  )
  const next = pick({ ...unfinished.at(-1), ...asked }, waiting)
  const pending = waiting.length && !isSame(next, unfinished.at(-1)) ? [...unfinished, next] : unfinished
  const unknown = unknownIn(settings)
  // Without agents `spec` has no taints for servers, but existing ones keep theirs.
  const asGiven = [...unknown, ...(exists && 'server-taints' in settings ? ['server-taints'] : [])]
  const all = { ...valuesOf(spec, [...names, ...Object.keys(settings)]), ...pick(settings, asGiven) }
  const known = withoutUnknown(settings) as Partial<Settings>
  const faults = [...groupFaults(chosen, settings), ...validateCombinations(known), ...backupFaults(known)]
  return {
    spec,
    faults: faults.filter(({ input }) => !unknown.includes(input)),
    changed: differing
      .filter((name) => !fixed.includes(name))
      .map((name) => `${name}: ${describeChange(name, kept[name], asked[name])}`),
    unapplied: differing.filter(
      (name) => isUnapplied(name, asked, kept) && !(restarts && waiting.includes(name)),
    ),
    unknown: unknown.filter((name) => name !== 'ttl'),
    pending: waiting,
    formers: [{}, ...unfinished].map((some) => toSpec({ ...settings, ...pick(kept, waiting), ...some })),
    after: settingsText({ ...all, ...pick(kept, waiting) }, pending),
    afterRestart: settingsText(all),
  }
}

const pick = (settings: KnownSettings, names: readonly string[]): KnownSettings =>
  Object.fromEntries(names.map((name) => [name, settings[name]]))

/** The spec of some settings. Nodes whose taints are unknown must not be expected to have the default one. */
const toSpec = (settings: KnownSettings): ClusterSpec =>
  specOf({
    ...(settings['server-taints'] === UNKNOWN && { 'server-taints': [] }),
    ...withoutUnknown(settings),
  })

const valuesOf = (spec: ClusterSpec, names: readonly string[]): KnownSettings =>
  Object.fromEntries(
    keptNames
      .filter((name) => names.includes(name) && !(name === 'agents' && spec.nodeGroups.length))
      .map((name) => [name, (spec as unknown as KnownSettings)[camelCase(name)]]),
  )

const groupsIn = ({ 'node-groups': groups }: KnownSettings) =>
  Array.isArray(groups) ? (groups as Settings['node-groups']) : []

/** Refuses `agents` for a cluster with node groups: a number alone does not say which group it is for. */
function groupFaults(chosen: KnownSettings, settings: KnownSettings): Fault[] {
  const groups = groupsIn(settings)
  if (
    !groups.length ||
    'node-groups' in chosen ||
    [undefined, agentsIn(groups)].includes(chosen['agents'] as number)
  )
    return []
  const counts = groups.map(({ name, count }) => `${name}: ${count}`).join(', ')
  const message = `the cluster has node groups (${counts}). Set node-groups with different counts, or to [] to replace the groups`
  return [{ input: 'agents', message }]
}

/** What a run does not apply to existing resources, and how the user can; undefined for what it applies. */
export function unappliedChange(name: string): Unapplied | undefined {
  const { onChange } = (entries as Readonly<Record<string, Setting>>)[name] ?? {}
  return typeof onChange === 'object' ? onChange : undefined
}

function isUnapplied(name: string, asked: KnownSettings, kept: KnownSettings): boolean {
  const change = unappliedChange(name)
  const [next, old] = [itemsOf(asked[name]), itemsOf(name === 'expose-cidrs' ? openRanges(kept) : kept[name])]
  if (!change?.when || !Array.isArray(next) || !Array.isArray(old)) return change !== undefined
  // The nodes themselves say whether they have run a group's script.
  const machineOf = (group: object) => ({ ...group, count: undefined, 'node-setup': undefined })
  if (change.when === 'edited')
    return next.some((one) =>
      old.some((former) => former.name === one.name && !isSame(machineOf(former), machineOf(one))),
    )
  const removes = old.some((one) => !next.includes(one))
  return removes || (change.when === 'added-or-removed' && next.some((one) => !old.includes(one)))
}

const itemsOf = (value: unknown) => (typeof value === 'boolean' ? [value].filter(Boolean) : value)

const isEmpty = (list: unknown) => isSame(list ?? [], [])

/** Exposed ports without ranges of their own are open to `allowed-cidrs`. */
const openRanges = (kept: KnownSettings) =>
  kept[isEmpty(kept['expose-cidrs']) && !isEmpty(kept['expose']) ? 'allowed-cidrs' : 'expose-cidrs']

/** One line per setting, with the advice on how to apply it. */
export const describeUnapplied = (cluster: string, names: readonly string[]): string =>
  `${cluster} was created with different settings. These changes are not applied:${names
    .map((name) => `\n  ${name}: ${unappliedChange(name)?.advice}`)
    .join('')}`
