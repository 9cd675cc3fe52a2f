import { step } from '../../runtime/next-step.ts'
import {
  isSame,
  isSameSetting,
  type KnownSettings,
  keptNames,
  knownOf,
  pick,
  type StoredSettings,
  settingsText,
  UNKNOWN,
  unknownIn,
  withoutUnknown,
} from '../stored/kept-settings.ts'
import { featureRules, findEntry } from '../table/inputs.ts'
import { NEW_CLUSTER, type Unapplied } from '../table/setting.ts'
import type { InputError, Settings } from '../table/settings.ts'
import { type ClusterSpec, camelCase, specOf } from '../table/spec.ts'
import { chosenMachines } from '../table/topology.ts'
import { validateCombinations } from '../validate/setting-combinations.ts'
import { describeChange } from './describe-change.ts'
import { groupFaults, withoutStaleAgents } from './group-changes.ts'

/** What a cluster should be after a run. */
export interface Desired {
  readonly spec: ClusterSpec
  readonly faults: readonly InputError[]
  /** A line for each setting that changes, with the keys that it adds, changes or removes. */
  readonly changed: readonly string[]
  readonly changedNames: readonly string[]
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
  /** Whether the run gives existing resources all the changes that it can. */
  readonly appliesAll?: boolean | undefined
  /** The settings that the action has as inputs. Their defaults are stored, so that a later release can't change them. */
  readonly names: readonly string[]
}

/** The one place that merges what is stored with what the user gave. What the user left out stays. */
export function desiredSettings(
  stored: StoredSettings,
  chosen: KnownSettings,
  situation: Situation,
): Desired {
  const comparison = compareSettings(stored, chosen, situation)
  const { current, requested, changed, immutable } = comparison
  const settings = withoutStaleAgents({ ...current, ...requested, ...pick(current, immutable) }, chosen)
  const spec = toSpec(settings)
  const restart = planRestart(comparison)
  const beforeRestart = pick(current, restart.names)
  const unknown = unknownIn(settings)
  const toStore = valuesToStore(spec, settings, situation)
  // A step that has this input needs a value, unless the cluster has one.
  const address = situation.names.includes('balancer-address') ? { 'balancer-address': '' } : {}
  const isCarriedOut = (name: string) =>
    (situation.restarts && restart.names.includes(name)) ||
    (situation.appliesAll && unappliedChange(name)?.byUp)
  const changedNames = changed.filter((name) => !immutable.includes(name))
  return {
    spec,
    faults: [
      ...validateSettings({ ...address, ...settings }, chosen).filter(
        ({ input }) => !unknown.includes(input),
      ),
      ...immutableFaults(comparison, chosen),
    ],
    changed: changedNames.map((name) => `${name}: ${describeChange(name, current[name], requested[name])}`),
    changedNames,
    unapplied: changed.filter((name) => isUnapplied(name, requested, current) && !isCarriedOut(name)),
    unknown: unknown.filter((name) => !rulesOf(name).mayBeUnknown),
    pending: restart.names,
    formers: [{}, ...comparison.pending].map((values) =>
      toSpec({ ...settings, ...beforeRestart, ...values }),
    ),
    after: settingsText({ ...toStore, ...beforeRestart }, restart.pending),
    afterRestart: settingsText(toStore),
  }
}

interface SettingComparison {
  /** The stored settings that still apply. */
  readonly current: KnownSettings
  /** What this run asks for. */
  readonly requested: KnownSettings
  /** The changes of earlier runs that wait for a restart, oldest first. Each node may have any of them. */
  readonly pending: StoredSettings['pending']
  /** Names of the settings whose requested value differs from the current one. */
  readonly changed: readonly string[]
  /** Names of the requested settings that keep their stored value, because it can't change while the cluster exists. */
  readonly immutable: readonly string[]
}

function compareSettings(
  stored: StoredSettings,
  chosen: KnownSettings,
  { exists, restarts }: Situation,
): SettingComparison {
  const isSameTopology = [undefined, stored.settings['topology']].includes(chosen['topology'])
  // A topology selects machines, numbers and links, so what was stored for another one does not apply to a new cluster.
  if (!exists)
    return {
      current: isSameTopology ? stored.settings : {},
      requested: chosen,
      pending: [],
      changed: [],
      immutable: [],
    }
  const unused = Object.keys(chosen).filter((name) => rulesOf(name).isUnusedIfMissing)
  const current: KnownSettings = { ...pick({}, unused), ...stored.settings }
  const requested: KnownSettings = {
    ...(restarts && stored.pending.at(-1)),
    ...(!isSameTopology && chosenMachines(chosen)),
    ...chosen,
  }
  const changed = Object.keys(requested).filter(
    (name) => name in current && !isSameSetting(name, requested[name], current[name]),
  )
  const immutable = changed.filter((name) => unappliedChange(name)?.fixed)
  return {
    current,
    requested,
    pending: stored.pending,
    changed: changed.filter((name) => !isImplied(name, requested[name], current)),
    immutable,
  }
}

/** Whether a cluster without this setting behaves as if it had the value. */
export function isImplied(name: string, value: unknown, current: KnownSettings): boolean {
  const implied = unappliedChange(name)?.implied?.(current)
  return implied !== undefined && (current[name] ?? implied) === (value ?? implied)
}

/** The settings that nodes only get with a restart of RKE2, and the pending changes once this run's is added. */
function planRestart({ requested, changed, pending }: SettingComparison) {
  const latest = pending.at(-1)
  const names = Object.keys({ ...latest, ...pick(requested, changed) }).filter(
    (name) => unappliedChange(name)?.restarts,
  )
  const values = pick({ ...latest, ...requested }, names)
  return { names, pending: names.length && !isSame(values, latest) ? [...pending, values] : pending }
}

/** The settings with their defaults. An unknown value stays unknown, though `spec` has a default for it. */
function valuesToStore(
  spec: ClusterSpec,
  settings: KnownSettings,
  { exists, names }: Situation,
): KnownSettings {
  const verbatim = Object.keys(settings).filter(
    (name) => settings[name] === UNKNOWN || (exists && rulesOf(name).isVerbatim),
  )
  return { ...valuesOf(spec, [...names, ...Object.keys(settings)]), ...pick(settings, verbatim) }
}

function validateSettings(settings: KnownSettings, chosen: KnownSettings): InputError[] {
  const known = withoutUnknown(settings) as Partial<Settings>
  return [
    ...groupFaults(chosen, settings),
    ...validateCombinations(known),
    ...featureRules.withStored.flatMap((findFaults) => findFaults(known)),
  ]
}

/** A cluster whose value is unknown may have the requested one. */
const immutableFaults = (
  { changed, immutable, requested, current }: SettingComparison,
  chosen: KnownSettings,
): InputError[] =>
  immutable
    .filter((name) => changed.includes(name) && current[name] !== UNKNOWN)
    .map((name) => {
      const change = describeChange(name, current[name], requested[name])
      // Only a topology requests settings that the user didn't give.
      return name in chosen ? immutableFault(name, change) : immutableFault('topology', `${name}: ${change}`)
    })

/** The fault for a change that no run can apply to an existing cluster. */
export const immutableFault = (
  input: string,
  change: string,
  advice = unappliedChange(input)?.advice ?? NEW_CLUSTER.advice,
): InputError => ({
  input,
  message: `a running cluster can’t get this change (${change}). Leave the setting out, or ${advice}`,
})

const rulesOf = (name: string) => findEntry(name)?.stored ?? {}

function toSpec(settings: KnownSettings): ClusterSpec {
  const assumed = Object.fromEntries(unknownIn(settings).map((name) => [name, rulesOf(name).ifUnknown]))
  return specOf({ ...knownOf(assumed), ...withoutUnknown(settings) })
}

/** What a cluster with this spec stores for some settings. */
export const valuesOf = (spec: ClusterSpec, names: readonly string[]): KnownSettings =>
  Object.fromEntries(
    keptNames
      .filter((name) => names.includes(name) && !(name === 'agents' && spec.nodeGroups.length))
      .map((name) => [name, (spec as unknown as KnownSettings)[camelCase(name)]]),
  )

/** What a run does not apply to existing resources, and how the user can; undefined for what it applies. */
export function unappliedChange(name: string): Unapplied | undefined {
  const { onChange } = findEntry(name) ?? {}
  return typeof onChange === 'object' ? onChange : undefined
}

function isUnapplied(name: string, requested: KnownSettings, current: KnownSettings): boolean {
  const change = unappliedChange(name)
  const [next, old] = [itemsOf(requested[name]), itemsOf(current[name])]
  if (!change?.when || !Array.isArray(next) || !Array.isArray(old)) return change !== undefined
  return change.when(next, old, current)
}

/** A flag counts as a list that has one item while it is set. */
const itemsOf = (value: unknown) => (typeof value === 'boolean' ? [value].filter(Boolean) : value)

/** One line per setting, with the advice on how to apply it. */
export function describeUnapplied(cluster: string, names: readonly string[]): string {
  const lines = names.map((name) => {
    const { advice, byUp } = unappliedChange(name) ?? {}
    return `\n  ${name}: ${advice}${byUp ? `. To apply it to the whole cluster, run ${step('cluster')}` : ''}`
  })
  return `${cluster} was created with different settings. These changes are not applied:${lines.join('')}`
}
