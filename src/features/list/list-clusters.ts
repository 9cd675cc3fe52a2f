import { tryFindAll } from '../../actions/teardown/find-resources.ts'
import { findObstacle } from '../../actions/teardown/locks.ts'
import { endpoints } from '../../actions/teardown/network.ts'
import { findRemains } from '../../actions/teardown/remains.ts'
import type { Context } from '../../context/context.ts'
import { describeRemains } from '../../decisions/failures/remaining-costs.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { type AgeLimit, ageLimitOf, endOfLimit, isOfPullRequest } from '../../decisions/state/age-limit.ts'
import { describeStalePruning } from '../../decisions/state/applied.ts'
import { viewOf, withHold } from '../../decisions/state/cluster-view.ts'
import { describeUnreadable } from '../../decisions/state/expiry.ts'
import { guessTopology } from '../../decisions/state/guess-topology.ts'
import { type ClusterNodes, clusterNodes, wantedOf } from '../../decisions/state/nodes.ts'
import { latestTime, timeTag } from '../../decisions/state/tags.ts'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import { findOrigin } from '../../platform/aws/cluster-origin.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { findStackTags } from '../../platform/aws/find-setup.ts'
import { isEnding } from '../../platform/aws/instances.ts'
import { migrateView } from '../../platform/aws/migrate-view.ts'
import { newScan, type RegionScan } from '../../platform/aws/region-scan.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { ignoreSkipped } from '../../platform/aws/skip-outages.ts'
import { findBalancer } from '../../platform/machines/find-machines.ts'
import { batches } from '../../runtime/batches.ts'
import { step } from '../../runtime/next-step.ts'
import { type KnownSettings, parseSettings } from '../../settings/stored/kept-settings.ts'
import { findPendingSettings } from '../../settings/stored/pending-settings.ts'
import { specOf } from '../../settings/table/spec.ts'
import { ownMachines } from '../own-machines/own-machines.ts'
import type { Spent } from '../plan/cost-so-far.ts'
import { costSoFar } from '../plan/estimate-cost.ts'
import { askApplied, CLUSTERS_AT_ONCE, warnAboutTimers } from '../sweep/warn-about-timers.ts'
import { findUnlisted, findUnlistedHold, namedAfter, ownBalancers, type Unlisted } from './find-holds.ts'
import { type SurveyedCluster, surveyRegion } from './survey-region.ts'

export type ListContext = Pick<Context, 'aws' | 'clock' | 'log' | 'signal'>

/** A cluster of the region. Times are in milliseconds since the epoch, NaN if unknown. */
export interface ListedCluster {
  readonly name: string
  readonly topology: string
  readonly servers: number
  readonly agents: number
  /** How many of its machines are not running. */
  readonly notRunning: number
  /** How many of the requested machines don't exist. */
  readonly missing: number
  /** The names of the settings that it doesn't have yet. */
  readonly pending: readonly string[]
  /** The newest of `rke2Versions`; empty if it has no servers. */
  readonly rke2Version: string
  /** The versions on all nodes, the oldest first. There are several while an upgrade is not finished. */
  readonly rke2Versions: readonly string[]
  readonly createdAt: number
  /** When a sweep may delete it. */
  readonly endsAt: number
  readonly spent: Spent
  /** The run and repository that created it. */
  readonly run: string
  readonly repository: string
}

/** What all clusters of a list share. */
interface Region extends ListContext {
  readonly scan: RegionScan
  readonly unlisted: Unlisted
  readonly limit: AgeLimit | undefined
}

/** Every cluster of the region, by name. Changes nothing. */
export async function listClusters(context: ListContext, scan = newScan()): Promise<ListedCluster[]> {
  const clusters = await surveyRegion(context, scan)
  if (!clusters.length) return []
  const [unlisted, limit] = await Promise.all([
    findUnlisted({ ...context, scan }, clusters),
    // Only the main role of a stack knows that limit.
    findStackTags(context.aws, 'main').then(ageLimitOf, () => undefined),
  ])
  const region = { ...context, scan, unlisted, limit }
  const listed: ListedCluster[] = []
  for (const some of batches(clusters, CLUSTERS_AT_ONCE))
    listed.push(...(await Promise.all(some.map((cluster) => describe(region, cluster)))))
  return listed
}

async function describe(context: Region, cluster: SurveyedCluster): Promise<ListedCluster> {
  const { aws } = context
  const { name, found, instances, unlistedKinds, createdAt } = cluster
  const hasEndpoints = found.some(({ kind }) => kind === endpoints)
  const [byName, { servers, agents, versions, applied }, settings, spent, hold] = await Promise.all([
    tryFindAll(aws, { cluster: name }, unlistedKinds),
    nodesOf(context, cluster),
    ignoreErrors(['AccessDenied'], readSettings(aws.ssm, name)).catch(ignoreSkipped),
    costSoFar(context, name, { instances, balancers: ownBalancers(cluster), hasEndpoints }),
    findUnlistedHold(context, cluster, context.unlisted),
  ])
  const view = withHold(await migrateView(aws, viewOf(name, [...found, ...byName.found])), hold)
  const { expiresAt, heldUntil, run, repository } = view
  const stored = parseSettings(settings ?? '{}')
  warnAboutTimers(context, view, applied)
  const pruning = describeStalePruning(name, stored, applied)
  if (pruning) context.log.warning(pruning)
  const unreadable = view.isProtected ? undefined : describeUnreadable(view)
  if (unreadable)
    context.log.warning(
      `${name}: ${unreadable}. No sweep deletes it, but its machines still shut down by their timers`,
    )
  const endsAt = unreadable ? Number.NaN : latestTime(expiresAt, heldUntil)
  await (endsAt <= context.clock.now()
    ? warnIfUndeletable(context, cluster)
    : warnAboutAge(context, cluster, endsAt))
  const { topology } = stored
  const nodes = [...servers, ...agents]
  return {
    name,
    topology:
      typeof topology === 'string'
        ? topology
        : guessTopology(nodes, (await findBalancer(aws, name).catch(ignoreSkipped)) !== undefined),
    servers: servers.length,
    agents: agents.length,
    notRunning: nodes.filter(({ state }) => state !== 'running').length,
    missing: countMissing(stored, { servers, agents }),
    pending: settings ? findPendingSettings(settings, { servers, agents }) : [],
    rke2Version: versions.at(-1) ?? '',
    rke2Versions: versions,
    createdAt,
    endsAt,
    spent,
    run,
    repository,
  }
}

/** A role that may not read the settings sees the size in the machines' tags. */
function countMissing(stored: KnownSettings, nodes: ClusterNodes): number {
  const wanted = 'servers' in stored ? specOf(stored) : wantedOf(nodes)
  const missing = (role: 'servers' | 'agents') => Math.max(0, (wanted?.[role] ?? 0) - nodes[role].length)
  return missing('servers') + missing('agents')
}

/** "Expired" would otherwise promise a sweep that is refused. */
async function warnIfUndeletable(context: Region, surveyed: SurveyedCluster): Promise<void> {
  const { name: cluster } = surveyed
  const own = { ...context, cluster }
  const hasOthers = namedAfter(cluster, context.unlisted).some(({ type }) => type === 'balancer')
  if (await findObstacle(own, hasOthers ? undefined : { ours: ownBalancers(surveyed) }))
    context.log.warning(
      `${cluster} has expired. ${describeRemains(await findRemains(own), context.clock.now(), step('teardown', { 'cluster-name': cluster }))}`,
    )
}

const ORIGIN_MARGIN_MS = 600_000

/** Warns if the sweep deletes a pull request's cluster before the end in its tags. */
async function warnAboutAge(
  { aws, log, limit }: Region,
  { name, createdAt }: SurveyedCluster,
  endsAt: number,
): Promise<void> {
  if (!limit || !name.startsWith(PULL_REQUEST_PREFIX)) return
  // Its roles, which show the exact time and who has created it, are older than its parameters by seconds.
  if (endOfLimit(createdAt - ORIGIN_MARGIN_MS, limit) >= endsAt) return
  const origin = await findOrigin(aws, name).catch(() => undefined)
  if (!origin || !isOfPullRequest(origin, limit)) return
  const end = endOfLimit(origin.createdAt, limit)
  if (end < endsAt)
    log.warning(
      `${name}: whatever its tags say, the sweep deletes it from ${timeTag(end)}, because a pull request created it. The stack’s parameter PullRequestHours changes that`,
    )
}

/** The machines, and the versions that run on them. If no API server answers, the tag of the first server is used. */
async function nodesOf(context: ListContext, { name: cluster, instances }: SurveyedCluster) {
  const inEc2 = instances.flatMap((instance) => (isEnding(instance) ? [] : (instance.node ?? [])))
  const found = clusterNodes(
    inEc2.length ? inEc2 : ((await ownMachines.find(context.aws, cluster).catch(ignoreSkipped)) ?? []),
  )
  const applied = await askApplied(context, found.servers, { withVersions: true })
  if (!applied.length && found.servers.some(({ state }) => state === 'running'))
    context.log.warning(
      `${cluster}: no server answered, so its expiry timers were not checked, and the list has the version that it was created with`,
    )
  const running = applied.find(({ versions }) => versions.length)?.versions
  const tagged = found.servers.slice(0, 1).map(({ rke2Version }) => rke2Version)
  return { ...found, applied, versions: running?.filter(Boolean).toSorted(compareVersions) ?? tagged }
}
