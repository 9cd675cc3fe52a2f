import { permitDeletion, permitExpiry } from '../context/destroy.ts'
import type { LeaseContext } from '../context/lease/acquire-lease.ts'
import type { Permitted, TeardownContext } from '../context/teardown-context.ts'
import { viewOf } from '../decisions/state/cluster-view.ts'
import { timeTag } from '../decisions/state/tags.ts'
import { planRestore } from '../features/own-machines/phases/restore-machines.ts'
import { isByHand } from '../platform/github/run-identity.ts'
import { firstLineOf, throwAll } from '../runtime/errors.ts'
import { parameters } from './leftovers/access.ts'
import { isOwnedBy, otherRuns, workedBefore } from './leftovers/cluster-owner.ts'
import {
  type FailedSearch,
  type Found,
  isCharged,
  namesByKind,
  tagFound,
  tryFindAll,
} from './leftovers/find-resources.ts'
import { keptByRun } from './lifetime/hold.ts'
import { planTeardown, type Teardown, teardown } from './teardown.ts'

type RunTeardown = TeardownContext &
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
export async function teardownUnlessKept(context: RunTeardown): Promise<Teardown> {
  const { aws, cluster, dryRun, log, onlyOwn, keepExisting, run } = context
  // Outside of a workflow there is no earlier step that could hold the cluster.
  if (isByHand(run) && !onlyOwn && !keepExisting && !dryRun) return teardown(context)
  // A failed search must not stop the deletion of machines; teardown reports it.
  const { found, failedSearches } = await tryFindAll(aws, { cluster })
  const reason = (await holdReason(context, found)) ?? ownerReason(context, found, failedSearches)
  if (reason !== undefined) {
    log.notice(reason)
    return { residue: namesByKind(found), removed: {} }
  }
  const permitted = { ...context, permit: await permitDeletion(context) }
  if (dryRun) {
    await planRestore(context)
    return planTeardown(permitted)
  }
  return context.leavesRestToSweep ? teardownExpired(permitted, found) : teardown(permitted)
}

/** Marks the resources as expired while it deletes them, not before: machines cost money while they wait for tags. */
async function teardownExpired(context: Permitted, found: readonly Found[]): Promise<Teardown> {
  const { aws, clock, cluster, log, reason } = context
  const expired = tagFound(
    aws,
    found,
    permitExpiry({ from: viewOf(cluster, found).expiresAt, to: clock.now() }, reason).tags,
  ).catch((error: unknown) =>
    log.info(`some resources could not be tagged for the next sweep: ${firstLineOf(error)}`),
  )
  try {
    return await teardown(context)
  } finally {
    await expired
  }
}

/** Why hold-on-failure keeps the cluster; undefined if it doesn't. A hold tags every resource that takes tags. */
async function holdReason(
  { aws, clock, cluster, run }: RunTeardown,
  found: readonly Found[],
): Promise<string | undefined> {
  const until = keptByRun(found, run, clock.now())
  if (until === undefined) return undefined
  const costs = (await isCharged(aws, cluster, found))
    ? ` It costs money until ${timeTag(viewOf(cluster, found).expiresAt)}.`
    : ''
  return `${cluster} stays: hold-on-failure of this run keeps it until ${timeTag(until)}.${costs} A teardown in another run deletes it immediately, and a sweep deletes it after that time.`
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
  if ((onlyOwn || keepExisting) && view.isProtected && protect !== false)
    return `${cluster} stays: it is protected`
  if (keepExisting && workedBefore(view, run)) return `${cluster} stays: it existed before this run`
  if (!onlyOwn || isOwnedBy(view, run)) return undefined
  // An owner that could not be read may be another run.
  throwAll(failedSearches.map(({ failure }) => failure))
  const others = otherRuns(view, run)
  if (!others.length) return undefined
  const until = view.expiresAt
  const sweep = Number.isNaN(until) ? '' : `, and a sweep deletes it after ${timeTag(until)}`
  return `${cluster} stays: it was created by ${others.join(' and ')}, not by this run. A teardown without only-own deletes it immediately${sweep}.`
}
