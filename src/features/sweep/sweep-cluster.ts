import { allKinds } from '../../actions/teardown/all-kinds.ts'
import { beginDeletion } from '../../actions/teardown/begin-deletion.ts'
import { skippingBuckets } from '../../actions/teardown/buckets.ts'
import {
  type FailedSearch,
  type NamesByKind,
  namesByKind,
  tagFound,
  tryFindAll,
} from '../../actions/teardown/find-resources.ts'
import { findHold, tryFindHold } from '../../actions/teardown/holds.ts'
import { findObstacle } from '../../actions/teardown/locks.ts'
import { findRemains, isKept, warnAboutRemains } from '../../actions/teardown/remains.ts'
import type { Scope } from '../../actions/teardown/scope.ts'
import { fetchScope, finishDeletion, planDoubtful } from '../../actions/teardown/teardown.ts'
import type { LeaseContext } from '../../context/acquire-lease.ts'
import { permitDeletion, permitExpiry, type Reason } from '../../context/destroy.ts'
import { runPhase } from '../../context/phase.ts'
import type { TeardownContext } from '../../context/teardown-context.ts'
import { deleteExpiredLeases, deleteForgedLeases, withLease } from '../../context/with-lease.ts'
import { describeRemains } from '../../decisions/failures/remaining-costs.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { type AgeLimit, decideByAge } from '../../decisions/state/age-limit.ts'
import { type ClusterView, isHeldLonger, viewOf, withHold } from '../../decisions/state/cluster-view.ts'
import { type Doubtful, describeDoubt } from '../../decisions/state/doubt.ts'
import {
  decideSweep,
  describeUnreadable,
  type FoundCluster,
  reasonToKeep,
  type SweepDecision,
} from '../../decisions/state/expiry.ts'
import { readHold } from '../../decisions/state/hold.ts'
import { isDeletionRecord } from '../../decisions/state/names.ts'
import { tagKeys, timeTag } from '../../decisions/state/tags.ts'
import { describeMissed, moveTimers } from '../../phases/lifetime/ensure-expiry.ts'
import { keepDisks } from '../../phases/lifetime/ensure-protection.ts'
import { findOrigin } from '../../platform/aws/cluster-origin.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { migrateView } from '../../platform/aws/migrate-view.ts'
import { newScan } from '../../platform/aws/region-scan.ts'
import { ssmRunner } from '../../platform/nodes/ssm-runner.ts'
import { failuresOf, firstLineOf, hintOf, messageOf, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { step } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { ImageContext } from '../machine-images/sweep-images.ts'
import { planRestore } from '../own-machines/restore-machines.ts'
import { type Spent, spentText } from '../plan/cost-so-far.ts'
import { costSoFar } from '../plan/estimate-cost.ts'

export type SweepContext = ImageContext & Pick<LeaseContext, 'run'>

/** What a sweep decided and did about a cluster. */
export interface SweptCluster extends ClusterView, SweepDecision {
  /** Names by kind: what was deleted, what a failed teardown has left, or all that has our tags when the cluster stays. */
  readonly resourceNames: NamesByKind
  /** What the cluster has cost, if it is removed or protected. */
  readonly spent?: Spent
  /** With `decision: remove`: whether it is deleted. False in a dry run, and when its teardown failed. */
  readonly removed: boolean
  /** Set if it could not be read, its teardown failed, or a dry run has found that it would be refused. */
  readonly failed?: true
  /** What may be its own, and stays after its deletion. */
  readonly doubtful?: readonly Doubtful[]
  /** The cause of a failed teardown, in one line. */
  readonly failure?: string
}

type LimitedSweepContext = SweepContext & { readonly limit: AgeLimit | undefined }

/** What a sweep collects across all clusters. */
export interface SweepResults {
  readonly doubtful: Doubtful[]
  readonly failures: unknown[]
  readonly kept: ClusterView[]
  readonly leases: string[]
}

/** A cluster as the search of the whole region has found it. */
interface Candidate {
  readonly name: string
  readonly listed: readonly Leftover[]
}

/**
 * Deletes, marks or keeps one cluster. Never throws: errors are added to `results`.
 * @returns undefined if nothing of it exists
 */
export const sweepCluster = (
  context: LimitedSweepContext,
  candidate: Candidate,
  results: SweepResults,
): Promise<SweptCluster | undefined> =>
  sweepOne(context, candidate, results).catch((error: unknown) => {
    results.failures.push(error)
    return failedCluster(candidate, error)
  })

/** A cluster that stays because of an error. */
export const failedCluster = ({ name, listed }: Candidate, error: unknown): SweptCluster => ({
  ...viewOf(name, [{ kind: { name: 'resources' }, resources: listed }]),
  decision: 'keep',
  why: firstLineOf(error),
  resourceNames: {},
  removed: false,
  failed: true,
})

/** Searches again: since the list was made, another run may have created or deleted a cluster of this name. */
async function sweepOne(
  context: LimitedSweepContext,
  { name, listed }: Candidate,
  results: SweepResults,
): Promise<SweptCluster | undefined> {
  const { aws, clock, dryRun } = context
  const scan = newScan()
  const { found, failedSearches } = await tryFindAll(skippingBuckets(aws), { cluster: name, scan }, allKinds)
  const record = { kind: { name: 'records' }, resources: listed.filter(({ id }) => isDeletionRecord(id)) }
  const cluster = await migrateView(aws, viewOf(name, [...found, record]))
  const { exists, isProtected } = cluster
  assertNoHoldHidden(cluster, failedSearches, clock.now())
  if (!exists) {
    // After a failed search something may still exist.
    if (!failedSearches.length) await sweepLeases(context, name, results)
    return undefined
  }
  const { reason, ...decided } = await decide(context, cluster)
  const spent = decided.decision === 'remove' || isProtected ? { spent: await costSoFar(context, name) } : {}
  const result = { ...cluster, ...decided, ...spent, resourceNames: namesByKind(found), removed: false }
  // A deletion is reported later: whether it happens is known only once the lease is acquired.
  if (decided.decision === 'remove')
    return (dryRun ? planDeletion : deleteCluster)({ ...context, reason }, result, results)
  const held = withHold(result, await tryFindHold({ ...context, cluster: name, scan }))
  const kept = await keepCluster(context, keptByTags(held, clock.now()) ?? held, results)
  if (kept.decision === 'mark' && !dryRun)
    await tagFound(aws, found, { [tagKeys.markedAt]: timeTag(clock.now()) })
  return kept
}

function keptByTags(cluster: SweptCluster, now: number): SweptCluster | undefined {
  const why = reasonToKeep(cluster, now)
  return why === undefined ? undefined : { ...cluster, decision: 'keep', why }
}

async function keepCluster(
  context: SweepContext,
  cluster: SweptCluster,
  results: SweepResults,
): Promise<SweptCluster> {
  reportDecision(context, cluster)
  results.kept.push(cluster)
  if (!context.dryRun && isHeldLonger(cluster, context.clock.now())) await keepMachines(context, cluster)
  return cluster
}

/**
 * Reads the holds of all that the deletion would destroy. A pull request can set them itself, so they don't count against the age limit.
 * @returns undefined unless one of them keeps the cluster
 * @throws UserError if one may be hidden
 */
async function keptByHold(
  context: TeardownContext,
  cluster: SweptCluster,
  scope: Scope,
): Promise<SweptCluster | undefined> {
  if (context.reason.because !== 'expired') return undefined
  const refuse = (cause: unknown) => {
    throw hiddenHoldError(cluster.name, cause)
  }
  // A failure may have hidden a resource, or the proof for one that is held.
  const isSparedHeld = readHold(...scope.spared.map(({ tags }) => tags)).state !== 'absent'
  const hiding = scope.failures.find(
    (one) => isSparedHeld || (one instanceof UserError && one.code === 'listing-failed'),
  )
  if (hiding) refuse(hiding)
  return keptByTags(withHold(cluster, await findHold(context, scope).catch(refuse)), context.clock.now())
}

/** Says whether a sweep would delete an expired cluster, or be refused. */
async function planDeletion(
  context: SweepContext & { readonly reason: Reason },
  expired: SweptCluster,
  results: SweepResults,
): Promise<SweptCluster> {
  const own = { ...context, cluster: expired.name }
  const scope = await fetchScope(own)
  const held = await keptByHold(own, expired, scope)
  if (held) return keepCluster(context, held, results)
  const result = { ...expired, doubtful: await planDoubtful(own, scope) }
  results.doubtful.push(...result.doubtful)
  const obstacle = await findObstacle(own, scope)
  if (obstacle) {
    const outlook = describeRemains(
      await findRemains(own),
      context.clock.now(),
      step('teardown', { 'cluster-name': result.name }),
    )
    context.log.warning(`${result.name} should be deleted: ${result.why}. ${outlook}`)
  } else reportDecision(context, result)
  await planRestore(own)
  return obstacle ? { ...result, failed: true } : result
}

const NO_EXPIRY = 'it has machines, but no expires-at tag'

/** The age comes first, because only that reason lifts a protection which a pull request has set. */
async function decide(
  { aws, clock, limit }: LimitedSweepContext,
  cluster: ClusterView,
): Promise<SweepDecision & { reason: Reason }> {
  if (limit && cluster.name.startsWith(PULL_REQUEST_PREFIX)) {
    const byAge = decideByAge(cluster, await findOrigin(aws, cluster.name), { limit, now: clock.now() })
    if (byAge) return { ...byAge, reason: { because: 'too old', limit } }
  }
  const reason = { because: 'expired' } as const
  // Somebody may have removed the tags in order to keep the cluster.
  if (cluster.hasNodes && cluster.expiry.state === 'absent')
    return { decision: 'keep', why: NO_EXPIRY, reason }
  return { ...decideSweep(cluster, clock.now()), reason }
}

/** The tag holds the cluster back from sweeps only; each sweep also moves the shutdown timers of its machines. */
async function keepMachines(
  context: SweepContext,
  { name, heldUntil, expiresAt }: ClusterView,
): Promise<void> {
  const { aws, clock, signal } = context
  const nodes = (await findInstances(aws.ec2, { cluster: name })).flatMap(({ node }) => node ?? [])
  const runner = ssmRunner({ ssm: aws.ssm, clock, signal })
  const script = permitExpiry({ from: expiresAt, to: heldUntil }).script(heldUntil)
  const missed = await moveTimers({ ...context, runner }, nodes, script)
  for (const fault of describeMissed(missed)) context.log.warning(fault)
  const gap = await keepDisks(context, nodes, heldUntil)
  if (gap) context.log.warning(`${name} is held, but ${gap.missing}. ${gap.remedy}`)
  const moved = nodes.length - missed.length
  if (moved)
    context.log.info(
      `${pluralize(moved, 'machine')} of ${name} will shut down at ${timeTag(heldUntil)}`,
      OUTCOME,
    )
}

async function sweepLeases(context: SweepContext, name: string, { leases }: SweepResults): Promise<void> {
  if (!(await deleteExpiredLeases(context, name))) return
  leases.push(name)
  const done = context.dryRun ? 'would be deleted (dry run)' : 'are deleted'
  context.log.info(
    `${name} has only expired leases left, from runs that were killed. The leases ${done}`,
    OUTCOME,
  )
}

/** A hold may be a tag on any resource, so it may be on one that could not be listed. */
function assertNoHoldHidden(
  cluster: FoundCluster,
  failedSearches: readonly FailedSearch[],
  now: number,
): void {
  const { name } = cluster
  const { failure } = failedSearches.find(({ kind }) => kind.tag) ?? {}
  if (!failure) return
  // Nobody should be advised to delete a cluster that hasn't expired.
  if (decideSweep(cluster, now).decision !== 'remove') throw failure
  throw hiddenHoldError(name, failure)
}

const hiddenHoldError = (name: string, cause: unknown) =>
  new UserError(
    `nothing of ${name} was deleted, because a hold could be on any of its resources: ${messageOf(cause)}`,
    {
      code: 'listing-failed',
      hint: `${hintOf(cause) ?? 'The next sweep tries again.'} A teardown ignores holds. To delete the cluster now, run ${step('teardown', { 'cluster-name': name })}.`,
      cause: cause instanceof UserError ? cause.cause : cause,
    },
  )

/** An idle lease does not save an expired cluster; a working run's lease does. */
const LEASE = { onBusy: 'fail', timeout: 0, idleSeconds: 0, ignoreIdle: true, deletes: true } as const

async function deleteCluster(
  context: SweepContext & { readonly reason: Reason },
  result: SweptCluster,
  results: SweepResults,
): Promise<SweptCluster> {
  const { name: cluster } = result
  try {
    const own = { ...context, cluster, log: context.log.scoped(`teardown ${cluster}`) }
    if (own.reason.because === 'too old') await deleteForgedLeases(own)
    const swept = await withLease(own, LEASE, async (signal): Promise<SweptCluster> => {
      const scanned = { ...own, scan: newScan() }
      const permitted = { ...scanned, signal, permit: await permitDeletion(scanned) }
      const scope = await fetchScope(permitted)
      const held = await keptByHold(permitted, result, scope)
      if (held) return held
      const onDoubt = (found: readonly Doubtful[]) => results.doubtful.push(...found)
      const { removed, doubtful } = await runPhase(`teardown ${cluster}`, permitted, async (phase) =>
        finishDeletion(phase, await beginDeletion(phase, scope), onDoubt),
      )
      return { ...result, resourceNames: removed, removed: true, doubtful }
    })
    if (!swept.removed) return await keepCluster(context, swept, results)
    reportDecision(context, swept)
    return swept
  } catch (error) {
    // The cluster had expired, but a run is working on it, or has moved the expiry.
    if (isKept(error)) {
      const kept = { ...result, decision: 'keep' as const, why: error.message }
      reportDecision(context, kept)
      return kept
    }
    results.failures.push(error)
    const left = await warnAboutRemains(
      { ...context, cluster },
      error,
      step('teardown', { 'cluster-name': cluster }),
    )
    const failure = firstLineOf(failuresOf(error)[0])
    return { ...result, resourceNames: left ?? result.resourceNames, failed: true, failure }
  }
}

function reportDecision({ log, dryRun }: SweepContext, cluster: SweptCluster): void {
  const { name, decision, why, spent, doubtful = [] } = cluster
  const cost = spent ? `; cost so far, in USD: ${spentText(spent)}` : ''
  const doubt = doubtful.length ? `; ${describeDoubt(doubtful)}` : ''
  const suffix = dryRun ? ' (dry run: not done)' : ''
  if (decision === 'keep' && why === describeUnreadable(cluster))
    log.warning(
      `${name} stays: ${why}. Correct the tag, because its machines still shut down by their timers. To keep it for good, run ${step('cluster', { 'cluster-name': name, protect: true })}.`,
    )
  else if (why === NO_EXPIRY)
    log.warning(
      `${name} stays: ${why}. To give it a lifetime, run ${step('cluster', { 'cluster-name': name, ttl: '30d' })}.`,
    )
  else if (decision === 'keep') log.info(`${name} stays: ${why}${cost}`, OUTCOME)
  else if (decision === 'mark') log.warning(`${name} is marked${suffix}: ${why}. A later sweep deletes it.`)
  else log.info(`${name} is deleted${suffix}: ${why}${cost}${doubt}`, OUTCOME)
}
