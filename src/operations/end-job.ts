import * as z from 'zod'
import { recordFailure } from '../actions/teardown/cluster-owner.ts'
import {
  awaitsVerdict,
  finishVerification,
  stopVerification,
} from '../actions/verify-ha/finish-verification.ts'
import type { LeaseContext } from '../context/acquire-lease.ts'
import { endChain } from '../context/chain.ts'
import type { ClusterRef } from '../context/context.ts'
import { needingOnlyEc2 } from '../context/needing-only-ec2.ts'
import { openAccount, openContext } from '../context/open-context.ts'
import { hasLease, releaseLeases } from '../context/with-lease.ts'
import { type EndedJob, hasFailed, isCancelled, jobEnd } from '../decisions/state/job-end.ts'
import { timeTag } from '../decisions/state/tags.ts'
import { userTags } from '../decisions/state/user-tags.ts'
import { explainFailure } from '../features/diagnosis/explain-failure.ts'
import { stopHeartbeat, stopRecorders } from '../features/diagnosis/recording.ts'
import { hold } from '../phases/lifetime/hold.ts'
import { renewNow } from '../platform/aws/account.ts'
import { awsClients } from '../platform/aws/clients.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import { credentialFault } from '../platform/aws/errors.ts'
import { callerIdentity } from '../platform/aws/identity.ts'
import { outagesOfRun } from '../platform/aws/outages.ts'
import { warnIfSkipped } from '../platform/aws/skip-outages.ts'
import { startCancelDeadline } from '../platform/github/cancel-deadline.ts'
import { isPostponed, postponeDeletion, takePostponed, takeTurn } from '../platform/github/job-deletions.ts'
import { type JobRecord, type PostponedDeletion, states } from '../platform/github/job-files.ts'
import { allowRenewal, mayRenew } from '../platform/github/renew-credentials.ts'
import { isByHand } from '../platform/github/run-identity.ts'
import { stopProcess } from '../runtime/background-process.ts'
import type { ActionIo, EndedStep } from '../runtime/define-action.ts'
import { describeError, firstLineOf, JobFailure } from '../runtime/errors.ts'
import { readInputs } from '../runtime/inputs.ts'
import { lifeOf } from '../runtime/process-mark.ts'
import { jobStatusInput } from '../settings/table/lifetime.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'
import { closeApiAccess } from './api-access.ts'
import { closeRunnerAddress } from './close-runner-address.ts'
import { deleteWithJob, reportRunningCluster } from './delete-with-job.ts'
import { summarizeUsage } from './usage-summary.ts'

/**
 * At the end of the job: deletes the cluster if `teardown` says so, or reports what a cancellation has left.
 * Then releases the lease.
 * @param undo rolls back the work of a cancelled step
 */
export async function endJob(
  io: ActionIo<string>,
  { ended, jobStatus = jobStatusOf(io.env) }: EndedStep,
  undo?: (record: JobRecord) => Promise<void>,
): Promise<void> {
  const job = { ended, status: jobStatus }
  if (isCancelled(job)) startCancelDeadline(io, jobStatus)
  // A failure here must not prevent the deletion of machines.
  await closeApiAccess(io, jobStatus).catch((error: unknown) => io.log.warning(describeError(error)))
  const record = states.record.get(io)
  if (!record) return
  await takeOverFromStep(record, ended, io)
  const mayDelete = !io.isWholeJob && record.teardown !== 'never'
  const isFollowed = mayDelete && takeTurn(io.env, record.clusterName)
  const postponed = mayDelete && !isFollowed ? takePostponed(io.env, record.clusterName) : []
  const results = await Promise.allSettled([
    endStep(record, { ...job, isFollowed }, io, undo),
    ...postponed.map((one) => finishPostponed(one, job, io)),
  ])
  const errors = results.flatMap((one): unknown[] => (one.status === 'rejected' ? [one.reason] : []))
  // Only a JobFailure fails the job.
  const thrown = errors.find((error) => error instanceof JobFailure) ?? errors[0]
  for (const error of errors.filter((one) => one !== thrown)) io.log.error(describeError(error))
  if (errors.length) throw thrown
}

/** Deletes what the post step of another cluster has left to this one. */
async function finishPostponed(
  { record, proven }: PostponedDeletion,
  job: JobEnding,
  given: ActionIo<string>,
): Promise<void> {
  // The state of this step is about its own cluster.
  const io = { ...given, state: { ...given.state, get: () => '' }, log: given.log.scoped('teardown') }
  const lease = leaseContext(record, io)
  try {
    await deleteWithJob(openContext(record, io), { lease, record, proven, cancelled: isCancelled(job) }, io)
  } finally {
    await releaseJobLease(lease, record)
  }
}

async function endStep(
  record: JobRecord,
  job: StepEnding,
  io: ActionIo<string>,
  undo?: (record: JobRecord) => Promise<void>,
): Promise<void> {
  const { ended } = job
  const lease = leaseContext(record, io)
  const failure = await awaitVerdict(job, io)
  // It needs only EC2, so it doesn't wait for the rest.
  const closing = closeRunnerAddress(lease, record, io)
  let openAddress: JobFailure | undefined
  try {
    await stopHeartbeat(record.clusterName, io)
    if (!ended && record.heldLease) await undo?.(record)
    const failed = record.failed || failure !== undefined
    if (hasFailed({ ...job, failed })) await explainFailure(record, io)
    // A command ends sooner than the job, and so sooner than the job's cloud.
    if (!currentCloud().endsWithJob || io.isWholeJob)
      await finishCluster({ ...record, failed }, lease, job, io)
  } finally {
    // The next job may have the same address, so the lease goes last.
    openAddress = await closing
    if (!isPostponed(io.env, record.clusterName)) await releaseJobLease(lease, record)
    await stopRecorders(record.clusterName, io)
  }
  const jobFailure = openAddress ?? failure
  if (jobFailure) throw jobFailure
  if (!io.isWholeJob) endChain(record.clusterName, io, ended && !hasFailed({ ...job, ...record }))
}

/** Ends the step's process, and restores its access to AWS. */
async function takeOverFromStep(record: JobRecord, ended: boolean, io: ActionIo<string>): Promise<void> {
  // In a container, the runner's signals reach only `docker exec`, and the step would go on creating machines.
  if (!ended && record.process.pid !== process.pid && lifeOf(record.process.mark) === 'living')
    await stopProcess(record.process)
  for (const host of record.reached ?? []) outagesOfRun(io).reached.add(host)
  await renewLostCredentials(record, io)
}

/** A step that never got the lease may still release that of an earlier step, whose own post step reports a failure. */
async function releaseJobLease(lease: LeaseContext, { leavesLease, gotLease }: JobRecord): Promise<void> {
  if (leavesLease) return
  await releaseLeases(lease).catch((error: unknown) => {
    if (gotLease)
      lease.log.warning(
        `the lease on ${lease.cluster} could not be released, so other jobs find the cluster busy until the lease expires: ${firstLineOf(error)}`,
      )
  })
}

type JobEnding = Pick<EndedJob, 'ended' | 'status'>

/** `isFollowed` says whether a later post step may delete another cluster. */
type StepEnding = JobEnding & { readonly isFollowed: boolean }

/**
 * With `wait-for: nodes` the verdict comes now, before the cluster is deleted. A cancelled job has no time for it, and is not green anyway.
 * @returns why the job fails, if it does. That is logged already, as the deletion may fail too
 */
async function awaitVerdict(job: JobEnding, io: ActionIo<string>): Promise<JobFailure | undefined> {
  if (!awaitsVerdict(io)) return undefined
  if (!job.ended || isCancelled(job)) {
    await stopVerification(io)
    return undefined
  }
  try {
    await finishVerification(io)
    return undefined
  } catch (error) {
    io.log.error(describeError(error))
    return new JobFailure(firstLineOf(error), { code: 'verification-failed', cause: error })
  }
}

async function finishCluster(
  record: JobRecord,
  lease: LeaseContext,
  { ended, status, isFollowed }: StepEnding,
  io: ActionIo<string>,
): Promise<void> {
  const job = { ...record, ended, keepOnFailure: record.hold !== undefined, status }
  const end = jobEnd(job)
  const log = io.log.scoped('teardown')
  const context = openContext(record, { ...io, log })
  const postpone = (proven: string[]) => isFollowed && postponeDeletion(io.env, { record, proven })
  if (end === 'delete')
    return deleteWithJob(context, { lease, record, postpone, cancelled: isCancelled(job) }, io)
  if (!isByHand(context.run) && isFailedStart(record, status))
    await recordFailure(context).catch((error: unknown) =>
      log.info(`a cleanup job that is re-run alone will keep ${record.clusterName}: ${firstLineOf(error)}`),
    )
  // When the step itself failed, it has held the cluster already. This is for failures of later steps.
  const heldUntil = end === 'hold' && !record.failed && (await hold(context, record.hold ?? 0))
  if (heldUntil) io.output('expires-at', timeTag(heldUntil))
  if (record.existedBefore && record.teardown === 'on-failure') log.notice(describeKept(record))
  // Of the six actions, only provision-nodes has `logsOf`.
  if (record.logsOf)
    await summarizeUsage(record, status, io).catch((error: unknown) =>
      io.log.warning(`the summary does not say how to use ${record.clusterName}: ${firstLineOf(error)}`),
    )
  if (!isLeftover(job)) return
  await reportLeftover(record, lease, ended, io).catch(
    warnIfSkipped(io.log, `could not list what remains of ${record.clusterName}`),
  )
}

/** The post step of an earlier action may still delete the cluster, and must not wait for this report. */
async function reportLeftover(
  record: JobRecord,
  lease: LeaseContext,
  ended: boolean,
  io: ActionIo<string>,
): Promise<void> {
  const context = openContext(record, io)
  const aws = record.leavesLease ? needingOnlyEc2({ aws: context.aws, cluster: lease.cluster }) : context.aws
  // The run may have been refused, or another one have taken the cluster over.
  if (record.heldLease && (await hasLease({ ...lease, aws })))
    await reportRunningCluster({ ...context, aws }, io, ended ? 'failed' : 'was interrupted')
  else if (!ended)
    io.log.notice(
      `The run was interrupted and does not hold the lease on ${record.clusterName}. The cluster may belong to another run, so it was not changed.`,
    )
}

/**
 * Whether this step started a new cluster, in a job that did not succeed. Only the job's status counts, as a failed step may have been
 * tried again. The steps with `logsOf` are those that take a cluster over, which withdraws the record when they are re-run.
 */
const isFailedStart = ({ logsOf, heldLease, existedBefore }: JobRecord, status: string): boolean =>
  logsOf !== undefined && heldLease && !existedBefore && ['failure', 'cancelled'].includes(status)

/** Whether the job leaves an unexpected cluster. Not one that worked before: we must not advise deleting it. */
function isLeftover(job: EndedJob & Pick<JobRecord, 'isAgeUnknown'>): boolean {
  const { isAgeUnknown, existedBefore, ended, failed, teardown } = job
  const isSpared =
    isAgeUnknown && teardown === 'on-failure' && jobEnd({ ...job, existedBefore: false }) !== 'leave'
  const mayBeNew = isAgeUnknown || !existedBefore
  return isSpared || (mayBeNew && (!ended || failed || jobEnd(job) === 'hold'))
}

const describeKept = ({ clusterName, isAgeUnknown }: JobRecord) =>
  isAgeUnknown
    ? `${clusterName} may have worked before this run, as a server didn’t answer. So teardown: on-failure does not delete it`
    : `${clusterName} existed and worked before this run, so teardown: on-failure does not delete it`

const jobStatusOf = (env: ActionIo['env']): string => readInputs(z.object(jobStatusInput), env)['job-status']

/** @param spec in a post step it includes the job's id, as a step may have emptied the job's directory */
export function leaseContext(
  spec: ClusterRef & Partial<Pick<ClusterSpec, 'awsRegion' | 'tags' | 'timeout'> & Pick<JobRecord, 'job'>>,
  io: ActionIo,
): LeaseContext {
  const account = openAccount(spec.awsRegion, io, { timeout: spec.timeout })
  return {
    ...account,
    run: { ...account.run, job: spec.job ?? account.run.job },
    cluster: spec.clusterName,
    tags: userTags(spec.tags ?? []),
  }
}

/**
 * Assumes the job's role again when its credentials have expired, or the post step of another configure-aws-credentials has removed
 * them: otherwise the machines would keep running. Errors here are reported by the deletion.
 */
export async function renewLostCredentials(
  { awsRegion, role }: Pick<JobRecord, 'awsRegion' | 'role'>,
  { log }: Pick<ActionIo, 'log'>,
  env: NodeJS.ProcessEnv = process.env,
): Promise<void> {
  if (!role || !mayRenew(env, role)) return
  const fault = await callerIdentity(awsClients(awsRegion).sts).then(() => undefined, credentialFault)
  // They may also expire during the deletion.
  allowRenewal(role, awsRegion, { env, log })
  if (fault) await renewNow().catch(() => undefined)
}
