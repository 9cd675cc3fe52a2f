import type { LeaseContext } from '../../context/acquire-lease.ts'
import { permitDeletion, permitExpiry } from '../../context/destroy.ts'
import { needingOnlyEc2 } from '../../context/needing-only-ec2.ts'
import type { Permitted, TeardownContext } from '../../context/teardown-context.ts'
import { describeRemains } from '../../decisions/failures/remaining-costs.ts'
import { viewOf } from '../../decisions/state/cluster-view.ts'
import { isSameRun } from '../../decisions/state/lease.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { keptByRun } from '../../phases/lifetime/hold.ts'
import { LIFECYCLES } from '../../phases/machine-lifecycle.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { isSkipped } from '../../platform/aws/outages.ts'
import { newScan } from '../../platform/aws/region-scan.ts'
import { isByHand } from '../../platform/github/run-identity.ts'
import { failuresOf, firstLineOf, throwAll } from '../../runtime/errors.ts'
import { parameters } from './access.ts'
import { isOwnedBy, otherRuns, workedBefore } from './cluster-owner.ts'
import { type FailedSearch, type Found, namesByKind, tagFound, tryFindAll } from './find-resources.ts'
import { findRemains } from './remains.ts'
import { beginTeardown, planTeardown, type Teardown, teardown } from './teardown.ts'

export type RunTeardown = TeardownContext &
  Pick<LeaseContext, 'run'> & {
    /** Whether to keep a cluster that another run created, unless this run has taken it over. */
    readonly onlyOwn: boolean
    /** Whether to keep a cluster that worked before this run. */
    readonly keepExisting?: boolean
    readonly dryRun?: boolean
    /** Whether a sweep may delete leftovers at once, instead of after the cluster’s ttl. */
    readonly leavesRestToSweep?: boolean
  }

/**
 * Deletes the cluster, unless hold-on-failure of this run keeps it for debugging, or, with `onlyOwn`, another run created it:
 * a job that fails early must not delete somebody else's cluster.
 */
export async function teardownUnlessKept(given: RunTeardown): Promise<Teardown> {
  const context = { scan: newScan(), ...given }
  const { cluster, dryRun, log, onlyOwn, keepExisting, run } = context
  // Outside of a workflow there is no earlier step that could hold the cluster.
  if (isByHand(run) && !onlyOwn && !keepExisting && !dryRun) return teardown(context)
  const { reason, ...listing } = await decideToKeep(context, needingOnlyEc2(context)).catch(
    (error: unknown) => {
      // Only the service that is down can tell whose cluster this is.
      if (failuresOf(error).some(isSkipped)) return decideToKeep(context, context.aws)
      throw error
    },
  )
  const { found } = listing
  if (reason !== undefined) {
    log.notice(
      `${cluster} stays: ${reason}. ${describeRemains(await findRemains(context), context.clock.now())}`,
    )
    return { residue: namesByKind(found), removed: {}, doubtful: [] }
  }
  const permitted = await permit(context, listing)
  if (dryRun) {
    for (const lifecycle of LIFECYCLES) await lifecycle.planHandBack?.(context)
    return planTeardown(permitted)
  }
  return context.leavesRestToSweep ? teardownExpired(permitted, found) : teardown(permitted)
}

/** The part of `teardownUnlessKept` that waits only for EC2. @returns undefined if the cluster is kept */
export async function beginUnlessKept(given: RunTeardown) {
  const context = { ...given, scan: newScan() }
  const { reason, ...listing } = await decideToKeep(context, needingOnlyEc2(context))
  if (reason !== undefined) return undefined
  const permitted = await permit(context, listing)
  return { permitted, begun: await beginTeardown(permitted) }
}

async function decideToKeep(context: RunTeardown, aws: AwsClients) {
  // A failed search must not stop the deletion of machines; teardown reports it.
  const { found, failedSearches } = await tryFindAll(aws, { cluster: context.cluster, scan: context.scan })
  const reason = holdReason(context, found) ?? ownerReason(context, found, failedSearches)
  return { found, failedSearches, reason }
}

interface Listing {
  readonly found: readonly Found[]
  readonly failedSearches: readonly FailedSearch[]
}

async function permit(context: RunTeardown, listing: Listing): Promise<Permitted> {
  const endsWithJob = context.leavesRestToSweep || isCreatedByWorkflow(context, listing)
  return { ...context, endsWithJob, permit: await permitDeletion(context) }
}

/**
 * Marks the resources as expired while it deletes them, not before: machines cost money while they wait for tags. A refused deletion
 * marks nothing, because the machines keep their timers, and a sweep would be refused too.
 */
async function teardownExpired(context: Permitted, found: readonly Found[]): Promise<Teardown> {
  const { aws, clock, cluster, log, reason } = context
  let expired: Promise<void> | undefined
  const expire = () => {
    const { tags } = permitExpiry({ from: viewOf(cluster, found).expiresAt, to: clock.now() }, reason)
    expired = tagFound(aws, found, tags).catch((error: unknown) =>
      log.info(`some resources could not be tagged for the next sweep: ${firstLineOf(error)}`),
    )
  }
  try {
    return await teardown(context, expire)
  } finally {
    await expired
  }
}

/** Whether this run of a workflow has created all of the cluster. On the command line, all runs have the same id. */
function isCreatedByWorkflow({ cluster, run }: RunTeardown, { found, failedSearches }: Listing): boolean {
  // Only the join token shows that another run has taken the cluster over.
  if (failedSearches.some(({ kind }) => kind === parameters)) return false
  const { owners } = viewOf(cluster, found)
  const self = { run: run.id, repository: run.repository }
  return !isByHand(run) && owners.length > 0 && owners.every((owner) => isSameRun(owner, self))
}

/** Why hold-on-failure keeps the cluster; undefined if it doesn't. A hold tags every resource that takes tags. */
function holdReason({ clock, run }: RunTeardown, found: readonly Found[]): string | undefined {
  const until = keptByRun(found, run, clock.now())
  if (until === undefined) return undefined
  return `hold-on-failure of this run keeps it until ${timeTag(until)}, so only a teardown in another run deletes it sooner`
}

/** @throws UserError when a failed search could hide who owns the cluster */
function ownerReason(
  { cluster, run, onlyOwn, keepExisting, protect }: RunTeardown,
  found: readonly Found[],
  failedSearches: readonly FailedSearch[],
): string | undefined {
  if (keepExisting)
    throwAll(failedSearches.filter(({ kind }) => kind === parameters).map(({ failure }) => failure))
  const view = viewOf(cluster, found)
  if ((onlyOwn || keepExisting) && view.isProtected && protect !== false) return 'it is protected'
  if (keepExisting && workedBefore(view, run)) return 'it existed before this run, and keep-existing is set'
  if (!onlyOwn || isOwnedBy(view, run)) return undefined
  // An owner that could not be read may be another run.
  throwAll(failedSearches.map(({ failure }) => failure))
  const others = otherRuns(view, run)
  if (!others.length) return undefined
  return `it was created by ${others.join(' and ')}, not by this run, so only a teardown without only-own deletes it`
}
