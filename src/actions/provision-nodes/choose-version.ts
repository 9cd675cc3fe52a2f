import type { Context, ResolvedContext } from '../../context/context.ts'
import { hasStarted } from '../../context/progress.ts'
import { resolveVersion } from '../../context/resolve-version.ts'
import { askServers } from '../../context/running-versions.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import { compareVersions, isOlder } from '../../decisions/values/compare-versions.ts'
import { excludes } from '../../decisions/values/version.ts'
import { runningNodes } from '../../platform/nodes/running-nodes.ts'
import { distinct } from '../../runtime/distinct.ts'
import { UserError } from '../../runtime/errors.ts'
import { settingOf, step } from '../../runtime/next-step.ts'
import {
  assertCiliumStarts,
  assertSettingsKnown,
  assertStartFits,
  warnOfUnknownKeys,
  warnOfUnknownRelease,
} from './validate-for-version.ts'

/**
 * The RKE2 version of the existing machines, or of `rke2-version` for a new cluster. It is resolved once per cluster, as a channel
 * may move between two runs.
 * @throws UserError when the version can't be resolved, or differs from that of existing machines without a running cluster
 */
export async function chooseVersion(context: ResolvedContext, existing: ClusterNodes): Promise<string> {
  const { spec } = context
  if (context.copy) return context.copy.rke2Version
  const version = await findVersion(context, existing)
  assertSettingsKnown(spec, version)
  if (!existing.servers.length) {
    assertCiliumStarts(context, version)
    assertStartFits(context, version)
    warnOfUnknownKeys(context, version)
  }
  warnOfUnknownRelease(context, version)
  return version
}

async function findVersion(context: ResolvedContext, { servers, agents }: ClusterNodes): Promise<string> {
  const { spec, log, changes } = context
  // A restore ignores agents: those that have outlived all servers may be older than the snapshot.
  const nodes = spec.restoreFrom ? servers : [...servers, ...agents]
  const known = nodes.find((node) => node.rke2Version)?.rke2Version
  if (known === undefined) return resolveVersion(spec, log, context.signal)
  const asked = spec.rke2Version
  if (asked === undefined) return known
  const isChannel = !asked.startsWith('v')
  // Only the channel's server knows whether stable or latest has moved on, so this is logged either way.
  if (changes.progress === 'started' && isChannel)
    log.info(
      `${spec.clusterName} stays on RKE2 ${known}, because rke2-version ${asked} only selects the version of a new cluster. To upgrade, run ${step('upgrade', { 'rke2-version': asked })}`,
    )
  if (excludes(asked, known) && !(await hasStarted(context))) throw launchedForAnother(spec, known)
  return known
}

/**
 * The version to upgrade to, if not all nodes run the minor or exact `rke2-version`. A channel or a new patch of the same minor is no order.
 * @throws UserError if that would be a downgrade, or the machines of a new cluster were launched for another version
 */
export async function findOtherVersion(context: ResolvedContext): Promise<string | undefined> {
  const versions = await findConflictingVersions(context)
  const { rke2Version: asked = '' } = context.spec
  const newest = versions.at(-1)
  if (!newest) return undefined
  // An interrupted upgrade goes on to the patch that it has begun with.
  if (!excludes(asked, newest)) return newest
  if (isOlder(asked.includes('+') ? asked : `${asked}.0+rke2r1`, newest))
    throw mismatch(context, versions, `RKE2 can’t be downgraded, so set ${settingOf('rke2-version', newest)}`)
  return asked
}

/** For the runs that don't upgrade. @throws UserError unless all nodes run the minor or exact `rke2-version` */
export async function assertSameVersion(context: ResolvedContext): Promise<void> {
  if (!(await findOtherVersion(context))) return
  const up = step('cluster', { 'rke2-version': context.spec.rke2Version ?? '' })
  throw mismatch(context, await findConflictingVersions(context), `To upgrade the cluster, run ${up}`)
}

/** The versions that run, the oldest first; empty if all fit `rke2-version`. */
async function findConflictingVersions(context: ResolvedContext): Promise<string[]> {
  const { changes, copy, spec } = context
  const asked = spec.rke2Version
  if (copy || !asked?.startsWith('v')) return []
  const nodes = await context.nodes()
  const launched = nodes.servers.flatMap(({ rke2Version }) => rke2Version || [])
  if (changes.progress !== 'started') {
    const other = launched.find((version) => excludes(asked, version))
    if (other) throw launchedForAnother(spec, other)
    return []
  }
  // After an interrupted upgrade, only the agents may be behind.
  const [running] = await askServers(context, nodes, runningNodes())
  const ofAgents = (running?.groups ?? []).filter(({ names }) =>
    nodes.agents.some(({ name }) => names.includes(name)),
  )
  const agentVersions = ofAgents.flatMap(({ version }) => version || [])
  const versions = distinct([...launched, ...agentVersions]).toSorted(compareVersions)
  return versions.some((version) => excludes(asked, version)) ? versions : []
}

const mismatch = ({ spec }: Context, versions: readonly string[], advice: string) =>
  new UserError(
    `rke2-version: ${spec.clusterName} runs RKE2 ${versions.join(' and ')}, not ${spec.rke2Version}`,
    {
      code: 'version-mismatch',
      hint: `Nothing was changed. ${advice}. To use or repair the cluster as it is, leave out rke2-version.`,
    },
  )

const launchedForAnother = (spec: Context['spec'], known: string) => {
  const message = `rke2-version: the machines of ${spec.clusterName} were launched for RKE2 ${known}, not for ${spec.rke2Version}`
  return new UserError(message, {
    code: 'version-mismatch',
    hint: `Set ${settingOf('rke2-version', known)}, or choose another cluster-name. Nothing was changed.`,
  })
}
