import {
  blockingLease,
  isSameRun,
  type Lease,
  type LeaseText,
  leaseExpiry,
  type OwnLease,
  WORKING_SECONDS,
} from '../decisions/state/lease.ts'
import { names } from '../decisions/state/names.ts'
import { type Tags, tagKeys, timeTag } from '../decisions/state/tags.ts'
import { inheritTags } from '../decisions/state/user-tags.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import { findUserTags } from '../platform/aws/find-user-tags.ts'
import { createLease, deleteLeases, readLeases } from '../platform/aws/leases.ts'
import { isSkipped } from '../platform/aws/outages.ts'
import { isByHand, type RunIdentity } from '../platform/github/run-identity.ts'
import { runUrl } from '../platform/github/run-url.ts'
import { startStopwatch } from '../runtime/clock.ts'
import { UserError } from '../runtime/errors.ts'
import { settingOf } from '../runtime/next-step.ts'
import { lifeOf, processMark } from '../runtime/process-mark.ts'
import { type Waiter, waitFor } from '../runtime/wait-for.ts'

export interface LeaseContext extends Waiter {
  readonly cluster: string
  readonly aws: AwsClients
  readonly run: RunIdentity
  /** The tags that the user has given to this run. A company's policy may require tags on every parameter. */
  readonly tags?: Tags
}

export interface LeaseOptions {
  /** What to do when another run holds the lease. */
  readonly onBusy: 'fail' | 'wait'
  /** Seconds. */
  readonly timeout: number
  /** Ignore a lease whose run is between two steps. */
  readonly ignoreIdle?: boolean
  /** Whether other jobs of the run may use the cluster between this one's steps, if they share it too. */
  readonly shared?: boolean
  /** Whether this job cleans up after the others of its run. One that was lost between two steps has left its lease. */
  readonly isCleanup?: boolean
  /** Clients that skip an outage of Systems Manager, and what to do before waiting for its end. Not used once another holder is known. */
  readonly duringOutage?: { readonly aws: LeaseContext['aws']; meanwhile(): Promise<void> } | undefined
}

// AWS recommends to wait half a minute before a deleted parameter is created again.
const CONSISTENCY_SECONDS = 60

/** Another run holds the lease. */
export class ClusterBusyError extends UserError {}

/** A lease that this process holds. */
export interface HeldLease extends OwnLease {
  /** Milliseconds since the lease was last written. */
  ageMs: () => number
}

/** @throws ClusterBusyError at once or, with `wait`, UserError at the deadline */
export function acquireLease(context: LeaseContext, options: LeaseOptions): Promise<HeldLease> {
  // Without an id this may be the holder's own job, as in a container that lacks the job's directory.
  let outlivesJobs = options.isCleanup || !context.run.job
  let { duringOutage } = options
  const attempt = async (): ReturnType<typeof tryAcquire> => {
    try {
      return await tryAcquire(
        { ...context, aws: duringOutage?.aws ?? context.aws },
        { ...options, outlivesJobs },
      )
    } catch (error) {
      if (!duringOutage || !isSkipped(error)) throw error
      await duringOutage.meanwhile()
      duringOutage = undefined
      return attempt()
    }
  }
  return waitFor({
    ...context,
    what: `${context.cluster} to be free`,
    withinSeconds: Math.max(options.timeout, CONSISTENCY_SECONDS),
    next: 'Wait for that run to finish, or cancel it.',
    probe: async () => {
      const taken = await attempt()
      if (!taken) return { notYet: 'another run has just acquired or released the lease' }
      if ('held' in taken) return { done: taken.held }
      if (options.onBusy === 'fail') throw clusterBusy(context, taken.holder)
      // A job that finishes its step while this one waits is not lost.
      outlivesJobs = false
      duringOutage = undefined
      return { notYet: describeHolder(taken.holder) }
    },
  })
}

/** @returns the lease, or another run's that blocks it; undefined when another run was quicker and its lease isn't listed yet */
async function tryAcquire(
  context: LeaseContext,
  { ignoreIdle = false, shared, isCleanup, outlivesJobs }: LeaseOptions & { readonly outlivesJobs: boolean },
): Promise<{ held: HeldLease } | { holder: Lease } | undefined> {
  const { aws, cluster, clock, run } = context
  const findBlocking = (leases: readonly Lease[], more = {}) =>
    blockingLease(leases, {
      run: run.id,
      repository: run.repository,
      process: processMark(),
      job: run.job,
      now: clock.now(),
      lifeOf,
      ignoreIdle,
      shared,
      outlivesJobs,
      ...more,
    })
  const [leases, inherited] = await Promise.all([readLeases(aws.ssm, cluster), findUserTags(aws, cluster)])
  const holder = findBlocking(leases)
  if (holder) return { holder }
  const number = (leases.at(-1)?.number ?? 0) + 1
  const text = { ...textOf(context), ...(shared && { shared }) }
  const tags = { ...inheritTags(inherited, context.tags), ...ownTags(context) }
  // Another run was quicker: the next attempt sees its lease, once that is listed.
  if (!(await createLease(aws.ssm, cluster, { number, text, tags }))) return undefined
  const others = (await readLeases(aws.ssm, cluster)).filter((one) => one.number !== number)
  // The first list may have been outdated, and after an outage the holder of an expired lease may just have renewed it.
  const listedAt = Math.max(...leases.map(({ writtenAt }) => writtenAt))
  const rival = findBlocking(others.filter((other) => other.number > number || other.writtenAt > listedAt))
  await deleteLeases(aws.ssm, cluster, rival ? [number] : others.map((one) => one.number))
  if (rival) return { holder: rival }
  if (isCleanup && findBlocking(leases, { outlivesJobs: false }))
    context.log.warning(
      `another job of this run has not released ${cluster}. This cleanup assumes that its runner was lost. If that job is still running, add it to this job’s needs`,
    )
  return { held: { number, text, ageMs: startStopwatch(clock) } }
}

const textOf = ({ run, clock }: LeaseContext): LeaseText => ({
  run: run.id,
  repository: run.repository,
  since: new Date(clock.now()).toISOString(),
  state: 'working',
  seconds: WORKING_SECONDS,
  process: processMark(),
  ...(run.job ? { job: run.job } : {}),
})

/** A sweep uses the latest expiry of all tagged resources, so a lease must not extend it. */
const ownTags = ({ cluster, run, clock }: LeaseContext) => ({
  [tagKeys.cluster]: cluster,
  [tagKeys.expiresAt]: timeTag(clock.now() + WORKING_SECONDS * 1000),
  [tagKeys.run]: run.id,
  [tagKeys.repository]: run.repository,
})

/** Names the run that holds a lease, and since when. */
export const describeHolder = ({ text }: Lease) =>
  text.state === 'working'
    ? `${runUrl(text)} has been working on it since ${text.since}`
    : `${runUrl(text)} has held it since ${text.since}, and has not finished yet`

function clusterBusy({ cluster, run }: LeaseContext, lease: Lease): ClusterBusyError {
  const isOwn = isSameRun(lease.text, { run: run.id, repository: run.repository })
  const sibling = isByHand(run) ? 'another of your commands' : 'another job of this run'
  const user = isOwn ? sibling : 'another run'
  const advice =
    isOwn && !isByHand(run)
      ? 'Jobs that run at the same time, as in a matrix, each need their own cluster-name. To let them take turns,'
      : 'Wait for that run or cancel it, choose another cluster-name, or'
  return new ClusterBusyError(`${cluster} is in use by ${user}: ${describeHolder(lease)}`, {
    code: 'cluster-busy',
    hint: `${advice} set ${settingOf('on-busy', 'wait')}. If the run was killed, its lease expires at ${timeTag(leaseExpiry(lease))}. To release the lease now, delete the parameter ${names.lease(cluster, lease.number)}.`,
  })
}
