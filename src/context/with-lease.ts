import {
  isForged,
  type Lease,
  type LeaseLoss,
  type LeaseText,
  leaseExpiry,
  lossOf,
  RENEW_SECONDS,
  WORKING_SECONDS,
} from '../decisions/state/lease.ts'
import { names } from '../decisions/state/names.ts'
import { withCallOptions } from '../platform/aws/call-options.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import { ignoreErrors, isRetryable } from '../platform/aws/errors.ts'
import { deleteLeases, readLeases, renewLease } from '../platform/aws/leases.ts'
import { deleteParameters, findParameters } from '../platform/aws/parameters.ts'
import { anySignal } from '../runtime/any-signal.ts'
import { type Clock, startStopwatch } from '../runtime/clock.ts'
import { firstLineOf, UserError } from '../runtime/errors.ts'
import { mayBeRunning } from '../runtime/process-mark.ts'
import {
  acquireLease,
  describeHolder,
  type HeldLease,
  type LeaseContext,
  type LeaseOptions,
} from './acquire-lease.ts'

export interface WithLeaseOptions extends LeaseOptions {
  /** Seconds that the lease stays valid after the work, for the next steps of the job; 0 releases it at once. */
  readonly idleSeconds: number
  /** Whether the work deletes the cluster. It goes on without a lease if the region has no room for another parameter. */
  readonly deletes?: boolean
}

/**
 * Works on a cluster while no other run does. The signal for `work` is also aborted when another run takes the lease over,
 * because this one did not renew it in time.
 * @throws UserError before any work when another run holds the lease
 */
export async function withLease<Result>(
  context: LeaseContext,
  options: WithLeaseOptions,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const held = await ignoreErrors(
    options.deletes ? ['ParameterLimitExceeded'] : [],
    acquireLease(context, options),
  )
  if (!held) {
    context.log.warning(
      `the region has reached its quota of parameters, so ${context.cluster} is deleted without a lease. No other run holds one`,
    )
    return work(context.signal)
  }
  const over = new AbortController()
  const lost = new AbortController()
  const renew = renewer(context, held, lost)
  const renewing = keepRenewing(context, renew, anySignal(over.signal, context.signal, lost.signal))
  // Another run may take over as soon as a long outage ends, so calls that have waited must not simply go on.
  const confirmLease = async () => {
    if (!mayHaveExpired(held)) return
    await renew().catch((error: unknown) => {
      if (isRetryable(error)) throw error
    })
    lost.signal.throwIfAborted()
  }
  const { guards } = context.aws.policy.outages
  guards.add(confirmLease)
  try {
    return await work(anySignal(context.signal, lost.signal))
  } finally {
    guards.delete(confirmLease)
    over.abort()
    await renewing
    if (!lost.signal.aborted) await releaseLease(context, held, options.idleSeconds)
  }
}

const ownLeases = async ({ cluster, aws, run }: LeaseContext): Promise<Lease[]> =>
  (await readLeases(aws.ssm, cluster)).filter(
    ({ text }) => text.run === run.id && (text.job ?? run.job) === run.job,
  )

/** Whether this job holds the lease. An expired lease counts until another run takes it over. */
export const hasLease = async (context: LeaseContext): Promise<boolean> =>
  (await ownLeases(context)).length > 0

/** Releases the leases of this job, at its end. */
export async function releaseLeases(context: LeaseContext): Promise<void> {
  const { cluster, aws } = context
  const own = await ownLeases(context)
  const done = own.filter(({ text }) => text.state === 'idle' || !mayBeRunning(text.process))
  await deleteLeases(
    aws.ssm,
    cluster,
    done.map(({ number }) => number),
  )
}

/** Ends when `stop` is aborted. A failed renewal causes a warning, and is retried a minute later. */
async function keepRenewing(context: LeaseContext, renew: () => Promise<void>, stop: AbortSignal) {
  while (await sleepUntilRenewal(context.clock, stop))
    await renew().catch((error: unknown) => {
      if (!stop.aborted)
        context.log.warning(`the lease on ${context.cluster} could not be renewed: ${firstLineOf(error)}`)
    })
}

// Time for a call to take effect.
const MARGIN_SECONDS = 30

const mayHaveExpired = ({ ageMs }: HeldLease): boolean => ageMs() > (WORKING_SECONDS - MARGIN_SECONDS) * 1000

class LeaseLostError extends UserError {}

/** A function that renews the lease, or aborts `lost` if it is no longer this run's. Calls at the same time share one renewal. */
function renewer(context: LeaseContext, held: HeldLease, lost: AbortController): () => Promise<void> {
  let running: Promise<void> | undefined
  const renew = async () => {
    try {
      if (!lost.signal.aborted) await write(context, held, held.text)
    } catch (error) {
      if (!(error instanceof LeaseLostError)) throw error
      lost.abort(error)
    }
  }
  return () => {
    running ??= renew().finally(() => {
      running = undefined
    })
    return running
  }
}

/** @throws LeaseLostError */
async function assertHeld(context: LeaseContext, held: HeldLease): Promise<void> {
  const loss = await findLoss(context, held)
  if (!loss) return
  const who = loss === 'gone' ? 'its lease was deleted, with the cluster or by hand' : describeHolder(loss)
  throw new LeaseLostError(
    `another run took over ${context.cluster}, because this run did not renew its lease in time: ${who}`,
    { code: 'lease-lost' },
  )
}

/** A client that changes the lease only while it is this run's: Parameter Store has no conditional write. @throws LeaseLostError */
async function whileHeld(context: LeaseContext, held: HeldLease) {
  const beforeRetry = () => assertHeld(context, held)
  await beforeRetry()
  return withCallOptions(context.aws.ssm, { writesLease: true, beforeRetry })
}

/** @throws LeaseLostError */
async function write(context: LeaseContext, held: HeldLease, text: LeaseText): Promise<void> {
  await renewLease(await whileHeld(context, held), context.cluster, held.number, text)
  // Another run may have found it expired between the check and the write.
  if (mayHaveExpired(held)) await assertHeld(context, held)
  held.ageMs = startStopwatch(context.clock)
}

// Parameter Store may return an outdated list, which must not stop a run. So several reads have to agree.
const READS = 3
const BETWEEN_READS_MS = 1_000

/** How the lease was lost: to another run, or by deletion, as with its cluster. Undefined if this run still holds it. */
async function findLoss({ aws, cluster, clock }: LeaseContext, held: HeldLease): Promise<LeaseLoss> {
  const isNew = held.ageMs() < (RENEW_SECONDS * 1000) / 2
  for (let read = 1; ; read++) {
    const loss = lossOf(held, await readLeases(aws.ssm, cluster))
    if (!loss || read === READS) return loss
    // A lease that was just written may not be listed yet.
    if (isNew && loss === 'gone') return undefined
    await clock.sleep(BETWEEN_READS_MS)
  }
}

const CHECK_EVERY_MS = 1_000

/**
 * Sleeps for a minute, or until a suspended machine wakes up: its timers stood still, but its clock has jumped.
 * @returns false when `stop` was aborted
 */
async function sleepUntilRenewal(clock: Clock, stop: AbortSignal): Promise<boolean> {
  const passedMs = startStopwatch(clock)
  try {
    for (let slept = 0; Math.max(slept, passedMs()) < RENEW_SECONDS * 1000; slept += CHECK_EVERY_MS)
      await clock.sleep(CHECK_EVERY_MS, stop)
    return true
  } catch {
    return false
  }
}

/** Never throws, to keep the result of the work: a lease that isn't released expires. */
async function releaseLease(context: LeaseContext, held: HeldLease, idleSeconds: number): Promise<void> {
  const { cluster, log } = context
  try {
    if (idleSeconds > 0) await write(context, held, { ...held.text, state: 'idle', seconds: idleSeconds })
    else await deleteLeases(await whileHeld(context, held), cluster, [held.number])
  } catch (error) {
    if (error instanceof LeaseLostError) return
    log.warning(
      `the lease on ${cluster} could not be released: ${firstLineOf(error)}. It expires ${WORKING_SECONDS / 60} minutes after its last renewal.`,
    )
  }
}

/**
 * Deletes the leases that killed runs left behind on a cluster of which nothing else exists. As long as one lease is valid, its
 * run may be about to create resources, and all leases stay. A run that resumes later ends.
 * @returns whether there were leases to delete; a dry run deletes none
 */
export async function deleteExpiredLeases(
  { aws, clock, dryRun }: { aws: Pick<AwsClients, 'ssm'>; clock: Clock; dryRun: boolean },
  cluster: string,
): Promise<boolean> {
  const leases = await readLeases(aws.ssm, cluster)
  if (!leases.length || leases.some((lease) => leaseExpiry(lease) > clock.now())) return false
  const numbers = leases.map(({ number }) => number)
  if (!dryRun) await deleteLeases(aws.ssm, cluster, numbers)
  return true
}

/** Deletes a cluster's leases if one is invalid or too long. A pull request can write any lease, and so could keep the sweep out forever. */
export async function deleteForgedLeases({
  aws,
  cluster,
}: Pick<LeaseContext, 'aws' | 'cluster'>): Promise<void> {
  const isAnyForged = await readLeases(aws.ssm, cluster).then(
    (leases) => leases.some(isForged),
    (error: unknown) => {
      // An error from AWS has a cause, so a UserError without one means an unreadable lease.
      if (error instanceof UserError && !error.cause) return true
      throw error
    },
  )
  if (isAnyForged) await deleteParameters(aws.ssm, await findParameters(aws.ssm, names.leases(cluster)))
}
