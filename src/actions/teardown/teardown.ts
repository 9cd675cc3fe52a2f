import { permitDeletion } from '../../context/destroy.ts'
import { needingOnlyEc2 } from '../../context/needing-only-ec2.ts'
import { reportCaller } from '../../context/open-context.ts'
import {
  type Deletion,
  extendDeadline,
  type Permitted,
  type TeardownContext,
  withDeadline,
} from '../../context/teardown-context.ts'
import { type Doubtful, describeDoubt, doubtWarnings } from '../../decisions/state/doubt.ts'
import { isPersistentVolume } from '../../decisions/state/retention.ts'
import type { Blocker } from '../../platform/aws/dependents.ts'
import { awsCode, isRetryable } from '../../platform/aws/errors.ts'
import { hasOurTag, type Leftover, type Search } from '../../platform/aws/leftover.ts'
import { newScan } from '../../platform/aws/region-scan.ts'
import { compact } from '../../runtime/compact.ts'
import { firstLineOf, throwAll, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { step } from '../../runtime/next-step.ts'
import { allKinds } from './all-kinds.ts'
import { type BegunDeletion, beginDeletion, catchUp, provenIds } from './begin-deletion.ts'
import { buckets, describeUnknownBucket, unknownBucketError } from './buckets.ts'
import { findDoubtful, reportForeign } from './doubtful.ts'
import { type Found, findAll, listResidue, type NamesByKind, namesByKind } from './find-resources.ts'
import { findForeignBalancers } from './foreign-balancers.ts'
import { resourceIds } from './kind.ts'
import { assertUnlocked, findObstacle } from './locks.ts'
import { deleteRecord, recordDeletion } from './record-deletion.ts'
import { findLeftovers, hasLateMachine, type Removed, removeAll } from './remove-all.ts'
import { markRetained, withoutRetained } from './retained-volumes.ts'
import { findScope, type Scope } from './scope.ts'
import { untaggedVolumes } from './untagged-volumes.ts'

// Kubernetes may create resources while its last machine shuts down, EC2 may list a machine late, or AWS may have an outage.
const ROUNDS = 3

// IAM lists deleted roles for some seconds more, and AWS guarantees no time.
const CONSISTENCY_SECONDS = 60

/**
 * Deletes all resources of a cluster, found by tags, and checks that nothing is left. A failure doesn't stop the deletion of other
 * resources; all failures are reported at the end.
 * @param onStart called once nothing can refuse the deletion any more
 * @throws ClusterKeptError if it is protected; UserError or AggregateError when something is left or could not be deleted
 */
export async function teardown(given: TeardownContext | Permitted, onStart?: () => void): Promise<Teardown> {
  // The report is not awaited, because deleting resources that cost money comes first.
  void reportCaller(given, OUTCOME).catch(() => undefined)
  const scanned = { scan: newScan(), ...given }
  const context = { ...scanned, permit: 'permit' in given ? given.permit : await permitDeletion(scanned) }
  return finishTeardown(context, await beginTeardown(context, onStart))
}

/** Ends a deletion whose `postpone` has agreed. */
export class DeletionPostponed extends Error {}

/** The first half of `teardown`, which waits only for EC2. @throws DeletionPostponed */
export async function beginTeardown(context: Permitted, onStart?: () => void): Promise<BegunDeletion> {
  const scope = await fetchScope({ ...context, aws: needingOnlyEc2(context) })
  const begun = await beginDeletion(context, scope, onStart)
  if (begun.early && context.postpone?.(provenIds(scope))) throw new DeletionPostponed()
  return begun
}

/** The second half of `teardown`. */
export const finishTeardown = (context: Permitted, begun: BegunDeletion): Promise<Teardown> =>
  finishDeletion(context, begun, (doubtful) => warnAboutDoubtful(context, doubtful))

export function warnAboutDoubtful(
  { log }: Pick<TeardownContext, 'log'>,
  doubtful: readonly Doubtful[],
): void {
  for (const warning of doubtWarnings(doubtful)) log.warning(warning)
}

/** Decides what a deletion includes. Changes nothing. @throws UserError if EC2 doesn't list machines */
export const fetchScope = async (context: TeardownContext): Promise<Scope> =>
  withoutRetained(context, await findScope(context, undefined, context.proven))

/** What would stay in doubt after a deletion. Changes nothing, and never throws. */
export async function planDoubtful(context: TeardownContext, scope: Scope): Promise<Doubtful[]> {
  const untagged = await Promise.all(
    [untaggedVolumes, findForeignBalancers].map((find) => find(context, scope.search)),
  )
  reportForeign(context, scope)
  return findDoubtful(context, { scope, untagged: untagged.flat() })
}

/** For a run that has work to do before it deletes the cluster. Changes nothing. @throws as `teardown` does before it begins */
export async function assertDeletable(context: TeardownContext): Promise<void> {
  const scanned = { ...context, scan: newScan() }
  await permitDeletion(scanned)
  await assertUnlocked(context, await findScope(scanned, () => false))
}

/** What `teardown` would delete. Changes nothing. */
export async function planTeardown(context: Permitted): Promise<Teardown> {
  const scope = await fetchScope(context)
  const { search } = scope
  await assertUnlocked(context, scope)
  const removed = namesByKind(await findAll(context.aws, search, allKinds))
  for (const line of listResidue(removed)) context.log.info(`would delete ${line}`, { type: 'plan' })
  const doubtful = await planDoubtful(context, scope)
  warnAboutDoubtful(context, doubtful)
  // After the check above, this can only be a machine that is offline.
  const obstacle = await findObstacle(context, scope)
  if (obstacle) context.log.warning(`the deletion would be refused now, because ${obstacle.why}`)
  context.log.info('dry run: nothing was deleted', OUTCOME)
  return { removed, residue: {}, doubtful }
}

/**
 * Deletes what `beginDeletion` has left, and checks that nothing remains.
 * @param onDoubt gets what stays in doubt, also if the deletion fails
 */
export async function finishDeletion(
  permitted: Permitted,
  begun: BegunDeletion,
  onDoubt: (doubtful: readonly Doubtful[]) => void,
): Promise<Teardown> {
  const {
    scope,
    untagged,
    dependents,
    foreign,
    record,
    early = [],
  } = begun.early ? await catchUp(permitted, begun) : begun
  const context = withDeadline(permitted)
  const { search } = scope
  const proven = provenIds(scope)
  const remove = async () => {
    const { left, found, failures } = await deleteInRounds(context, search, dependents)
    await markRetained(context, scope).catch((error: unknown) => failures.push(error))
    const isUndecided = scope.failures.length > 0 && scope.spared.some(({ owner }) => owner === 'unknown')
    const created = untaggedIds(left.flatMap(({ resources }) => resources))
    // Kubernetes may have created more since the record was written.
    const late = created.filter((id) => !proven.includes(id))
    if (late.length) await recordDeletion(context, scope, late)
    if (isUndecided) failures.push(undecidedError(context, scope))
    else if (!created.length && !left.some(({ resources }) => resources.some(isPersistentVolume)))
      await deleteRecord(context, record).catch((error: unknown) => failures.push(error))
    return { left, found: [...early, ...found], failures }
  }
  const [removal] = await Promise.allSettled([remove()])
  // In the cluster's own VPC foreign load balancers block the deletion, and are reported with the other blockers.
  const passive = foreign.filter(({ id }) => !dependents.some(({ command }) => command.endsWith(` ${id}`)))
  const doubtful = await findDoubtful(context, { scope, untagged: [...untagged, ...passive] })
  reportForeign(context, scope)
  onDoubt(doubtful)
  if (removal.status === 'rejected') throw removal.reason
  return concludeTeardown(context, removal.value, doubtful)
}

const untaggedIds = (resources: readonly Leftover[]) =>
  resourceIds(resources.filter((one) => !hasOurTag(one)))

const undecidedError = ({ cluster }: TeardownContext, { failures: [cause] }: Scope) =>
  new UserError(
    `could not tell whether ${cluster} has created all that has its name: ${firstLineOf(cause)}`,
    {
      code: 'listing-failed',
      hint: `Run ${step('teardown')} again.`,
      cause,
    },
  )

// Each round gets time for machines that EC2 listed late: one takes about 40 s to terminate.
const SECONDS_PER_ROUND = 60

/** Whether another round may succeed. A load balancer may be in use as the target of one that the same round has deleted. */
const mayPass = (failure: unknown) => isRetryable(failure) || awsCode(failure) === 'ResourceInUse'

async function deleteInRounds(
  context: Deletion,
  search: Search,
  dependents: readonly Blocker[],
): Promise<{ left: Found[]; found: Found[]; failures: unknown[] }> {
  const found: Found[] = []
  let consistentAt: number | undefined
  let current = context
  let { scan } = search
  for (let round = 1; ; round++) {
    const removed = await removeAll(current, { ...search, scan }, dependents)
    found.push(...removed.found)
    consistentAt ??= context.clock.now() + CONSISTENCY_SECONDS * 1000
    // The proof that nothing is left must not rely on an earlier read.
    scan = newScan()
    const left = await findLeftovers(context, { search: { ...search, scan }, removed, consistentAt })
    const lasting = removed.failures.filter((failure) => !mayPass(failure))
    // When nothing is left, errors of an outage don't matter.
    if (left.every(({ resources }) => !resources.length)) return { left, found, failures: lasting }
    // A machine that EC2 listed late may have blocked the deletion: the next round terminates it.
    const isFinal = lasting.length > 0 && !hasLateMachine(left, removed)
    if (isFinal || round === ROUNDS) return { left, found, failures: [...removed.failures] }
    current = extendDeadline(context, SECONDS_PER_ROUND)
  }
}

export interface Teardown {
  /** What was deleted, by kind. */
  readonly removed: NamesByKind
  /** What is left, by kind: empty lists. */
  readonly residue: NamesByKind
  /** What may be the cluster's, and stays. */
  readonly doubtful: readonly Doubtful[]
}

function concludeTeardown(
  { aws, cluster, log, reason }: TeardownContext,
  { found, failures, ...rest }: Removed & { readonly left: readonly Found[] },
  doubtful: readonly Doubtful[],
): Teardown {
  const residue = namesByKind(rest.left)
  const residueLines = listResidue(residue)
  const errors = residueLines.length
    ? [
        ...failures,
        new UserError(`some resources of ${cluster} were not deleted:\n  ${residueLines.join('\n  ')}`, {
          code: 'resources-left',
          hint: `${failures.length ? 'Fix the errors above, and run' : 'Run'} ${step('teardown')} again.`,
        }),
      ]
    : failures
  const unknownBucket = describeUnknownBucket(aws, cluster)
  const bucketError = reason.because === 'expired' ? unknownBucketError(aws, cluster) : undefined
  if (unknownBucket && !bucketError) log.warning(unknownBucket)
  throwAll(compact([...errors, bucketError]))
  if (doubtful.length)
    log.info(`${describeDoubt(doubtful)}. What is proven to belong to ${cluster} is deleted`)
  else
    log.info(
      unknownBucket
        ? 'all other resources are deleted: 0 instances, 0 load balancers'
        : 'nothing is left: 0 instances, 0 load balancers, 0 other resources',
    )
  const proven = Object.entries(residue).filter(([kind]) => !(unknownBucket && kind === buckets.name))
  return { removed: namesByKind(found), residue: Object.fromEntries(proven), doubtful }
}
