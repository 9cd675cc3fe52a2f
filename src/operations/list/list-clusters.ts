import type { Context } from '../../context/context.ts'
import { describeRemains } from '../../decisions/failures/remaining-costs.ts'
import type { Spent } from '../../decisions/price/cost-so-far.ts'
import { parseSettings } from '../../decisions/settings/kept-settings.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/setup/repository.ts'
import { ageLimitOf, endOfLimit, isOfPullRequest } from '../../decisions/state/age-limit.ts'
import { describeStalePruning } from '../../decisions/state/applied.ts'
import { viewOf, withHold } from '../../decisions/state/cluster-view.ts'
import { describeUnreadable } from '../../decisions/state/expiry.ts'
import { guessTopology } from '../../decisions/state/guess-topology.ts'
import { isDeletionRecord, OWN_PATH } from '../../decisions/state/names.ts'
import { clusterNodes } from '../../decisions/state/nodes.ts'
import { latestTime, tagKeys, timeTag } from '../../decisions/state/tags.ts'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import { classicBalancers } from '../../phases/balancer/balancer-leftovers.ts'
import { hybridNodes, parameters, roles } from '../../phases/leftovers/access.ts'
import { allKinds } from '../../phases/leftovers/all-kinds.ts'
import { type Found, tryFindAll } from '../../phases/leftovers/find-resources.ts'
import { tryFindHold } from '../../phases/leftovers/holds.ts'
import { findObstacle } from '../../phases/leftovers/locks.ts'
import { machines } from '../../phases/leftovers/machines.ts'
import { findRemains } from '../../phases/leftovers/remains.ts'
import { askApplied, CLUSTERS_AT_ONCE, warnAboutTimers } from '../../phases/lifetime/warn-about-timers.ts'
import { costSoFar } from '../../phases/plan/estimate-cost.ts'
import { findOrigin } from '../../platform/aws/cluster-origin.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { findStackTags } from '../../platform/aws/find-setup.ts'
import { migrateView } from '../../platform/aws/migrate-view.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { findBalancer } from '../../platform/balancer/find-balancer.ts'
import { findMachines } from '../../platform/machines/find-machines.ts'
import { batches } from '../../runtime/batches.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'

export type ListContext = Pick<Context, 'aws' | 'clock' | 'log' | 'signal'>

/** A cluster of the region. Times are in milliseconds since the epoch, NaN if unknown. */
export interface ListedCluster {
  readonly name: string
  readonly topology: string
  readonly servers: number
  readonly agents: number
  /** How many of its machines are not running. */
  readonly notRunning: number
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

/** Every cluster of the region, by name. Changes nothing. */
export async function listClusters(context: ListContext): Promise<ListedCluster[]> {
  const { aws, log } = context
  // All that a killed run may have left, as far as the role may list it.
  const { found, failedSearches } = await tryFindAll(
    aws,
    {},
    allKinds.filter((kind) => kind !== classicBalancers),
  )
  for (const { kind, failure } of failedSearches) {
    if (kind === machines) throw failure.cause
    if (kind === parameters)
      log.warning(`could not list clusters without EC2 machines: ${firstLineOf(failure.cause)}`)
  }
  const byCluster = new Map<string, Found[]>()
  for (const { kind, resources } of found)
    for (const resource of resources.filter(
      ({ id }) => kind !== parameters || CLUSTER_IN_NAME.test(id) || isDeletionRecord(id),
    )) {
      const name = resource.tags[tagKeys.cluster] ?? ''
      if (!byCluster.has(name)) byCluster.set(name, [])
      byCluster.get(name)?.push({ kind, resources: [resource] })
    }
  const clusters = [...byCluster].toSorted(([a], [b]) => a.localeCompare(b))
  const listed: ListedCluster[] = []
  for (const some of batches(clusters, CLUSTERS_AT_ONCE))
    listed.push(...(await Promise.all(some.map(([name, own]) => describe(context, name, own)))))
  return listed
}

// Doesn't match the parameters of leases and saves, whose names also have a dot.
const CLUSTER_IN_NAME = new RegExp(`^${OWN_PATH}(?:settings\\.)?([^/.]+)/`)

async function describe(context: ListContext, name: string, found: readonly Found[]): Promise<ListedCluster> {
  const { aws } = context
  const [byName, { servers, agents, versions, applied }, settings, spent, hold] = await Promise.all([
    // These can only be listed by cluster, or only by a sweep's role.
    tryFindAll(aws, { cluster: name }, [roles, hybridNodes]),
    nodesOf(context, name),
    ignoreErrors(['AccessDenied'], readSettings(aws.ssm, name)),
    costSoFar(context, name),
    tryFindHold({ ...context, cluster: name }),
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
    ? warnIfUndeletable(context, name)
    : warnAboutAge(context, name, endsAt))
  // A cluster has parameters from its creation, or the invitation of its machines, to its end.
  const times = found.flatMap(({ kind, resources }) =>
    kind === parameters ? resources.flatMap(({ createdAt }) => createdAt || []) : [],
  )
  const { topology } = stored
  const nodes = [...servers, ...agents]
  return {
    name,
    topology:
      typeof topology === 'string'
        ? topology
        : guessTopology(nodes, (await findBalancer(aws, name)) !== undefined),
    servers: servers.length,
    agents: agents.length,
    notRunning: nodes.filter(({ state }) => state !== 'running').length,
    rke2Version: versions.at(-1) ?? '',
    rke2Versions: versions,
    createdAt: times.length ? Math.min(...times) : Number.NaN,
    endsAt,
    spent,
    run,
    repository,
  }
}

/** "Expired" would otherwise promise a sweep that is refused. */
async function warnIfUndeletable(context: ListContext, cluster: string): Promise<void> {
  const own = { ...context, cluster }
  if (await findObstacle(own))
    context.log.warning(
      `${cluster} has expired. ${describeRemains(await findRemains(own), context.clock.now(), step('teardown', { 'cluster-name': cluster }))}`,
    )
}

/** Warns if the sweep deletes a pull request's cluster before the end in its tags. Only the main role of a stack knows that limit. */
async function warnAboutAge({ aws, log }: ListContext, name: string, endsAt: number): Promise<void> {
  if (!name.startsWith(PULL_REQUEST_PREFIX)) return
  const limit = await findStackTags(aws, 'main').then(ageLimitOf, () => undefined)
  const origin = limit && (await findOrigin(aws, name).catch(() => undefined))
  if (!origin || !isOfPullRequest(origin, limit)) return
  const end = endOfLimit(origin.createdAt, limit)
  if (end < endsAt)
    log.warning(
      `${name}: whatever its tags say, the sweep deletes it from ${timeTag(end)}, because a pull request created it. The stack’s parameter PullRequestHours changes that`,
    )
}

/** The machines, and the versions that run on them. If no API server answers, the tag of the first server is used. */
async function nodesOf(context: ListContext, cluster: string) {
  const found = clusterNodes(await findMachines(context.aws, cluster))
  const applied = await askApplied(context, found.servers, { withVersions: true })
  if (!applied.length && found.servers.some(({ state }) => state === 'running'))
    context.log.warning(
      `${cluster}: no server answered, so its expiry timers were not checked, and the list has the version that it was created with`,
    )
  const running = applied.find(({ versions }) => versions.length)?.versions
  const tagged = found.servers.slice(0, 1).map(({ rke2Version }) => rke2Version)
  return { ...found, applied, versions: running?.filter(Boolean).toSorted(compareVersions) ?? tagged }
}
