import { fixedValueFaults } from '../decisions/cilium/cilium-changes.ts'
import { changedCiliumValues } from '../decisions/cilium/cilium-settings.ts'
import { isCoveredByTables } from '../decisions/rke2/rke2-releases.ts'
import { readApplied, withApplied } from '../decisions/settings/applied-record.ts'
import { type Desired, desiredSettings } from '../decisions/settings/desired-settings.ts'
import {
  type KnownSettings,
  knownOf,
  parseStored,
  withoutSettings,
} from '../decisions/settings/kept-settings.ts'
import { findPendingSettings } from '../decisions/settings/pending-settings.ts'
import { type InputError, settingsError } from '../decisions/settings/settings.ts'
import { type ClusterSpec, defaults } from '../decisions/settings/spec.ts'
import { findUnknownKeys, unknownKeysWarning } from '../decisions/settings/unknown-keys.ts'
import type { Applied } from '../decisions/state/applied.ts'
import { type ClusterView, hasEverRun } from '../decisions/state/cluster-view.ts'
import { names } from '../decisions/state/names.ts'
import type { ClusterNodes } from '../decisions/state/nodes.ts'
import { isObject } from '../decisions/values/yaml-object.ts'
import { readSettingsBack } from '../features/backups/read-settings-back.ts'
import { findCopySource } from '../features/saves/copy-source.ts'
import { predatesStoredSettings, settingsInTags } from '../migrations/hashed-settings.ts'
import { optionalClients } from '../platform/aws/call-options.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { parameterTags, readSecret } from '../platform/aws/parameters.ts'
import { readSettings, writeSettings } from '../platform/aws/settings.ts'
import { skipOutages } from '../platform/aws/skip-outages.ts'
import { surveyCluster } from '../platform/aws/survey.ts'
import { sourceFor } from '../platform/machines/find-machines.ts'
import { findApplied } from '../platform/nodes/find-applied.ts'
import { findRecords } from '../platform/nodes/repair-scripts.ts'
import { step } from '../runtime/next-step.ts'
import { findManifestsFaults } from './compare-manifests.ts'
import type { Context } from './context.ts'
import { inferSettings } from './infer-settings.ts'
import { needingOnlyEc2 } from './needing-only-ec2.ts'
import { lookUpCluster } from './open-context.ts'
import { ownerTags } from './ownership.ts'
import { readProgress, type StartProgress } from './progress.ts'
import type { Requested } from './read-spec.ts'
import { resolveApplied } from './resolve-applied.ts'
import { type LifetimeChange, resolveLifetime } from './resolve-lifetime.ts'
import { askServers, withRunningVersions } from './running-versions.ts'
import { withSetupDefaults } from './setup-defaults.ts'

/** How a run changes the settings of a cluster. */
export interface SettingChanges extends Omit<Desired, 'spec' | 'faults'>, LifetimeChange {
  /** What the user gave. */
  readonly chosen: KnownSettings
  /** Whether the cluster was protected before the run. For advice only: destroy.ts asks AWS again. */
  readonly wasProtected: boolean
  /** Names of changed values of Cilium. */
  readonly cilium: readonly string[]
  /** The stored settings; undefined if the cluster has none. */
  readonly stored: string | undefined
  readonly progress: StartProgress
  /** Whether a cluster that looks new may have run, as a server that would know doesn't answer. */
  readonly mayHaveRun: boolean
  /** What the servers that answer acted on at the start of the run. Empty for a new cluster. */
  readonly applied: readonly Applied[]
  /** The cluster's resources at the start of the run. */
  readonly view: ClusterView
  /** Its machines at the start of the run. */
  readonly nodes: ClusterNodes
  /** Whether all settings of the cluster are known, and not only those that AWS shows. */
  readonly isComplete: boolean
  /** Whether the stored settings were deleted, and neither a server nor this run has them. */
  readonly areLost: boolean
}

interface RunKind {
  /** Whether the run restarts RKE2 on the nodes. */
  readonly restarts?: boolean | undefined
  /** Whether it creates a cluster that is missing. */
  readonly creates?: boolean
  /** Whether it expects no answer from the API, and asks for the servers' versions again once it has one. */
  readonly mayLackQuorum?: boolean | undefined
  /** Whether it creates no roles, and so can do without IAM. */
  readonly keepsRoles?: boolean | undefined
}

/**
 * Returns the context with the settings that the cluster should have after this run. Changes nothing.
 * @throws UserError when the settings of the run don't fit those of the cluster
 */
export async function resolveSettings(
  context: Context,
  requested: Requested,
  { restarts = false, creates = true, mayLackQuorum, keepsRoles }: RunKind = {},
): Promise<Context> {
  const { aws } = context
  const { chosen, names: inputs, unused = [] } = requested
  const { own, text, nodes, exists, copy, lost, ...state } = await readStored(context, chosen, !keepsRoles)
  const { progress, view } = state
  // A workflow gives all settings in each run. A person signals that they are complete by giving the size.
  const givesAllSettings = 'servers' in chosen && inputs.includes('server-instance-type')
  const areLost = lost !== undefined && !lost.readBack && !givesAllSettings
  const isNew = creates && !exists && progress === 'new' && !sourceFor(own.settings).isInvited
  const isRunning = exists && progress === 'started'
  const [running, applied, { stored: found, boundary }] = await Promise.all([
    withRunningVersions(context, nodes, { mayLackQuorum }),
    progress === 'started' ? askServers(context, nodes, findApplied()) : [],
    withSetupDefaults(context, { stored: own, chosen, isNew, isRunning, keepsRoles }),
  ])
  const stored = withoutSettings(found, unused)

  const situation = { exists, restarts, names: inputs }
  const asked = desiredSettings(stored, chosen, situation)
  const lifetime = await resolveLifetime({ ...context, spec: asked.spec }, requested, {
    nodes,
    view,
    progress,
    stored: stored.settings,
  })
  // The cluster keeps the `ttl` that its expiry comes from.
  const { ttl: _, ...withoutTtl } = chosen
  const {
    spec: desired,
    faults,
    ...changes
  } = lifetime.lifetime === 'unconfirmed' ? desiredSettings(stored, withoutTtl, situation) : asked
  const refused = [
    ...faults,
    ...(await checkUnknownKeys({ ...running, spec: desired }, { chosen, restarts })),
    ...(isRunning
      ? [
          ...fixedInCilium(stored.settings, desired),
          ...(await findManifestsFaults({ ...context, spec: desired }, readApplied(text))),
        ]
      : []),
  ]
  if (refused.length) throw settingsError(refused)
  const registries = await resolveRegistries({ ...context, copy }, chosen, exists, lost?.readBack?.registries)
  const lacksRegistries = isRunning && registries.text !== registries.former
  const spec = {
    ...desired,
    registries: registries.text,
    permissionsBoundary: desired.permissionsBoundary ?? boundary,
  }
  assertKeyInRegion(spec.kmsKey, aws.region)
  const record = resolveApplied(spec, { text, registries: registries.former, nodes, progress })
  return {
    ...running,
    ...narrowLookups({ aws, spec }, { isNew, nodes, former: exists ? stored.settings : spec }),
    spec,
    copy,
    changes: {
      ...changes,
      after: withApplied(changes.after, record),
      afterRestart: withApplied(changes.afterRestart, record),
      unapplied: [...changes.unapplied, ...(lacksRegistries ? ['registries'] : [])],
      chosen,
      ...state,
      nodes,
      applied,
      stored: text,
      // The other steps of a chain have inputs for the rest.
      unknown: changes.unknown.filter((name) => !inputs.includes('config') || inputs.includes(name)),
      areLost,
      isComplete: !changes.unknown.length && (!exists || text !== undefined || lost?.readBack !== undefined),
      wasProtected: view.isProtected,
      ...lifetime,
      cilium: exists ? changedCiliumValues({ ...spec, ...ciliumBefore(stored.settings) }, spec) : [],
    },
  }
}

/** Lookups that spare the searches which the settings rule out; empty if there are none. */
function narrowLookups(
  { aws, spec }: Pick<Context, 'aws' | 'spec'>,
  { isNew, nodes, former }: { isNew: boolean; nodes: ClusterNodes; former: { readonly balancer?: unknown } },
) {
  const isInEc2 = isNew && !sourceFor(spec).isInvited && !nodes.agents.length
  const lacksNlb = spec.balancer !== 'nlb' && spec.balancer === former.balancer
  if (!isInEc2 && !lacksNlb) return {}
  const lookups = lookUpCluster(aws, spec.clusterName, { isInEc2, lacksNlb })
  // An existing cluster keeps its lookup of nodes, which knows the versions that they run.
  return isInEc2 ? lookups : { balancer: lookups.balancer }
}

/** The given keys that the release of the existing servers lacks, so that they are never stored. A release newer than our tables only gets a warning. */
async function checkUnknownKeys(
  { spec, nodes, log }: Context,
  { chosen, restarts }: { chosen: KnownSettings; restarts: boolean },
): Promise<InputError[]> {
  // An upgrade compares the keys with its target instead.
  if (restarts) return []
  const keys = findUnknownKeys(spec).filter(({ input }) => input in chosen)
  const version = keys.length ? (await nodes()).servers[0]?.rke2Version : undefined
  if (!version) return []
  if (isCoveredByTables(version)) return keys
  const warning = unknownKeysWarning(keys, version)
  if (warning) log.warning(warning)
  return []
}

/** The registries after and before this run. They have a parameter of their own, because nodes read them. */
async function resolveRegistries(
  { aws, spec, copy }: Context,
  chosen: KnownSettings,
  exists: boolean,
  readBack = '',
) {
  const name = copy ? names.saved(copy.id, 'registries') : names.registries(spec.clusterName)
  const former = ((exists || copy) && (await readSecret(aws.ssm, name))) || readBack
  // A deployment may not delete the parameter, so an empty file takes the place of a removed one.
  const text = 'registries' in chosen ? String(chosen['registries']) || (former && '{}') : former
  return { text, former }
}

function assertKeyInRegion(kmsKey: string | undefined, region: string): void {
  const keyRegion = kmsKey?.split(':')[3] ?? region
  if (keyRegion !== region)
    throw settingsError([
      { input: 'kms-key', message: `the key is in ${keyRegion}, and the cluster needs a key in ${region}` },
    ])
}

/** What a cluster has so far: its own settings, those recovered from its tags and nodes if none are stored, or those of the save that it is a copy of. */
async function readStored(context: Context, chosen: KnownSettings, needsRoles: boolean) {
  const { aws, spec } = context
  const forSurvey = needsRoles
    ? needingOnlyEc2({ aws, cluster: spec.clusterName }, ['iam'])
    : skipOutages(aws, ['iam'])
  const [text, nodes, { view }, recorded] = await Promise.all([
    readSettings(aws.ssm, spec.clusterName),
    context.nodes(),
    surveyCluster(forSurvey, spec.clusterName, { forOthers: optionalClients(aws) }),
    readProgress(context),
  ])
  // A list of parameters may lack a new one.
  const tags = view.token ?? (await parameterTags(aws.ssm, names.token(spec.clusterName)))
  const seen = { ...view, token: view.token ?? (Object.keys(tags).length ? tags : undefined) }
  const { progress, mayHaveRun } = await findProgress(context, recorded, { view: seen, nodes })
  // Agents that have outlived all servers don't prevent a restore.
  const exists = nodes.servers.length > 0 || (nodes.agents.length > 0 && !spec.restoreFrom)
  const lost =
    exists && text === undefined && !predatesStoredSettings(seen.token)
      ? { readBack: await readSettingsBack(context, nodes) }
      : undefined
  let stored = parseStored(text)
  if (lost?.readBack) stored = lost.readBack.stored
  else if (exists)
    stored = await inferSettings(context, stored, {
      nodes,
      isStored: text !== undefined,
      hints: settingsInTags(tags, [chosen, defaults()]),
    })
  // After a run that failed before there were machines, the next one may leave out what made it fail. Invited machines may exist already.
  else if (progress === 'new' && !sourceFor(stored.settings).isInvited) stored = parseStored()
  const copy = await findCopySource(context, chosen, exists ? stored.settings : undefined)
  const own = copy && !exists ? parseStored(copy.settings) : stored
  return { own, text, nodes, exists, progress, mayHaveRun, copy, view, lost }
}

/** How far the cluster has really come. One without a stored kubeconfig may not be new: somebody may have deleted the parameter. */
async function findProgress(
  context: Context,
  recorded: StartProgress,
  { view, nodes }: { view: ClusterView; nodes: ClusterNodes },
): Promise<Pick<SettingChanges, 'progress' | 'mayHaveRun'>> {
  if (recorded !== 'new') return { progress: recorded, mayHaveRun: false }
  const published = (await askServers(context, nodes, findRecords())).map(({ hasPublished }) => hasPublished)
  const hasRun = hasEverRun(view, { servers: nodes.servers.length, published })
  if (!hasRun) return { progress: 'new', mayHaveRun: hasRun === undefined }
  context.log.notice(
    `the parameter ${names.kubeconfig(view.name)} is missing, although the cluster has run. ${step('cluster')} reads it back from a server`,
  )
  return { progress: 'started', mayHaveRun: false }
}

/** A fault for each changed value of Cilium that must stay fixed. Empty if the earlier values are unknown. */
function fixedInCilium(stored: KnownSettings, { ciliumValues }: ClusterSpec): InputError[] {
  const before = stored['cilium-values']
  const messages = isObject(before) ? fixedValueFaults(before, ciliumValues) : []
  return messages.map((message) => ({ input: 'cilium-values', message }))
}

/** The settings that decide Cilium's values, as far as they are known. */
const ciliumBefore = ({ hubble, wireguard, 'cilium-values': ciliumValues, mesh }: KnownSettings) =>
  knownOf({ hubble, wireguard, ciliumValues, mesh })

/** The names of the cluster's settings that some machines don't have yet. Empty for a role that may not read the settings. */
export async function readPendingSettings({ aws, nodes, spec }: Context): Promise<string[]> {
  const text = await ignoreErrors(['AccessDenied'], readSettings(aws.ssm, spec.clusterName))
  return text === undefined ? [] : findPendingSettings(text, await nodes())
}

/** Stores the settings for the next run, unless they are unchanged. Call it after the checks that promise to create nothing when they fail. */
export async function storeSettings(context: Context, text = context.changes?.after): Promise<void> {
  const { aws, spec, changes } = context
  if (text === undefined || changes?.areLost) return
  if (text === changes?.stored && text === changes.after) return
  await writeSettings(aws.ssm, spec.clusterName, {
    text,
    tags: await ownerTags(context),
    kmsKey: spec.kmsKey,
  })
}

/** Records that a restore has finished. From then on `restore-from` is refused, as nothing is left to resume. */
export async function finishRestore(context: Context): Promise<void> {
  const text = context.changes?.after
  if (text && readApplied(text).isRestoring)
    await storeSettings(context, withApplied(text, { isRestoring: undefined }))
}

/** The context of a verification: the stored settings, and the version that runs. Warns about a change of settings that is unfinished. */
export async function withStoredSettings(
  context: Context,
  { chosen }: Requested,
): Promise<Context & { hasStoredSettings: boolean }> {
  // A role that only verifies may not read them. Then the defaults are expected.
  const text = await ignoreErrors(['AccessDenied'], readSettings(context.aws.ssm, context.spec.clusterName))
  const stored = parseStored(text)
  const { spec } = desiredSettings(stored, chosen, { exists: true, names: [] })
  const begun = Object.keys(stored.pending.at(-1) ?? {})
  if (begun.length)
    context.log.warning(
      `${spec.clusterName}: not all nodes have the new ${begun.join(', ')}. To finish the change, run ${step('upgrade')}`,
    )
  const hasStoredSettings = text !== undefined
  return await withRunningVersions({ ...context, ...(hasStoredSettings && { spec }), hasStoredSettings })
}
