import {
  findAll,
  formatCounts,
  isCharged,
  listResidue,
  namesByKind,
  tagFound,
} from '../actions/teardown/find-resources.ts'
import { findObstacle } from '../actions/teardown/locks.ts'
import { machines } from '../actions/teardown/machines.ts'
import { type Attempt, findRemains, isCutOff, isKept } from '../actions/teardown/remains.ts'
import { DeletionPostponed } from '../actions/teardown/teardown.ts'
import { teardownUnderLease } from '../actions/teardown/teardown-under-lease.ts'
import type { LeaseContext } from '../context/acquire-lease.ts'
import type { ClusterRef, Context } from '../context/context.ts'
import { permitExpiry } from '../context/destroy.ts'
import { needingOnlyEc2 } from '../context/needing-only-ec2.ts'
import type { TeardownContext } from '../context/teardown-context.ts'
import { describeRemains, mayCostMoney } from '../decisions/failures/remaining-costs.ts'
import { viewOf } from '../decisions/state/cluster-view.ts'
import { describeDoubt, doubtMarkdown } from '../decisions/state/doubt.ts'
import { BACKSTOP_SECONDS, NEVER, neverExpires, timeFrom, UNLIMITED } from '../decisions/state/expiry.ts'
import { tagKeys, timeTag } from '../decisions/state/tags.ts'
import { credentialHint } from '../platform/aws/credential-hints.ts'
import { credentialFault } from '../platform/aws/errors.ts'
import { callerIdentity } from '../platform/aws/identity.ts'
import { findInstances } from '../platform/aws/instances.ts'
import { migrateView } from '../platform/aws/migrate-view.ts'
import { SECONDS_AFTER_CANCEL } from '../platform/github/cancel-deadline.ts'
import { type JobRecord, states } from '../platform/github/job-files.ts'
import { sourceFor } from '../platform/machines/find-machines.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { describeError, JobFailure } from '../runtime/errors.ts'
import { plain } from '../runtime/markdown-table.ts'
import { step } from '../runtime/next-step.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'

interface JobDeletion extends Pick<TeardownContext, 'postpone' | 'proven'> {
  readonly lease: LeaseContext
  readonly record: JobRecord
  readonly cancelled: boolean
}

/**
 * Deletes the cluster at the end of its job.
 * @throws JobFailure when something is left that costs money: nobody would notice in a green job. A cancelled job is not green anyway.
 */
export async function deleteWithJob(
  context: Context<Pick<ClusterSpec, 'clusterName' | 'timeout'>>,
  { lease, record, cancelled, postpone, proven }: JobDeletion,
  io: Pick<ActionIo, 'summary' | 'isWholeJob' | 'state'>,
): Promise<void> {
  const { aws, spec, log } = context
  const cluster = spec.clusterName
  const timeout = cancelled ? Math.min(spec.timeout, SECONDS_AFTER_CANCEL) : spec.timeout
  log.info(`cleanup: deleting ${cluster} (teardown: ${record.teardown})`)
  const report = (description: string) => {
    if (!cancelled) throw new JobFailure(description, { code: 'resources-left' })
    log.warning(description)
  }
  const mismatch = await credentialsMismatch(context, record, io)
  if (mismatch) return report(`${mismatch} ${describeExpiry(record, io)}`)
  const before = findInstances(aws.ec2, { cluster }).catch(() => [])
  try {
    const { removed, residue, doubtful } = await teardownUnderLease(
      {
        ...lease,
        ...{ aws, log, timeout, postpone, proven },
        reason: record.teardown === 'always' ? { because: 'named', by: 'teardown' } : { because: 'created' },
        onlyOwn: true,
        leavesRestToSweep: true,
      },
      { onBusy: 'fail', needsLease: hasOutlastedLease(record, context.clock.now()) },
    )
    if (doubtful.length) await io.summary(doubtMarkdown(doubtful))
    const doubt = doubtful.length ? `, but ${describeDoubt(doubtful)}` : ''
    if (listResidue(removed).length || !listResidue(residue).length)
      log.info(`${cluster} is deleted (teardown: ${record.teardown})${doubt}`, {
        type: 'deleted',
        cluster,
        complete: !doubtful.length,
      })
  } catch (error) {
    if (error instanceof DeletionPostponed)
      return log.info(`a later post step deletes the rest of ${cluster}, so that other clusters don’t wait`)
    const attempt = { error, before: await before }
    const { outlook, listing, costs } = await describeLeftovers(context, attempt, describeExpiry(record, io))
    if (isKept(error)) return log.notice(`${cluster} stays: ${error.message}. ${outlook}`)
    const description = `${cluster} was not fully deleted. ${outlook}`
    await io.summary(
      `## ⚠️ \`${cluster}\` is not fully deleted\n\n${plain(description)}\n\n${plain(listing.trim())}`,
    )
    const full = `${description}\n${describeError(error)}${listing}`
    if (costs) report(full)
    else log.warning(full, { type: 'deleted', cluster, complete: false })
  }
}

const hasOutlastedLease = ({ leasedUntil }: JobRecord, now: number): boolean =>
  leasedUntil !== undefined && now > leasedUntil

/**
 * Returns an outlook (what costs money, and until when), and a paragraph that lists the remaining resources.
 * @param unknown the outlook if AWS can't be asked
 */
async function describeLeftovers(context: Context<ClusterRef>, attempt: Attempt, unknown: string) {
  if (isCutOff(attempt.error)) return { outlook: unknown, listing: '', costs: true }
  const remains = await findRemains({ ...context, cluster: context.spec.clusterName }, attempt)
  return {
    outlook: describeRemains(remains, context.clock.now()),
    listing: remains.names.length ? `\n\nThese resources remain: ${remains.names.join(', ')}.` : '',
    costs: mayCostMoney(remains),
  }
}

/** What happens to a cluster that can't be read any more. Nothing is promised, because a sweep may be refused. */
function describeExpiry({ machines }: JobRecord, { state }: Pick<ActionIo, 'state'>): string {
  const expiry = states.expiry.get({ state }) ?? ''
  if (Date.parse(expiry) === NEVER)
    return `It is protected, so it doesn’t expire. To delete it with all of its data, run ${step('teardown', { protect: false })}.`
  if (Date.parse(expiry) === UNLIMITED) return `It doesn’t expire. To delete it, run ${step('teardown')}.`
  const when = `at ${expiry || 'the end of its ttl'}`
  const end = sourceFor({ machines }).isCharged
    ? `Its running machines shut down ${when}. A load balancer and the disks of stopped machines cost money until they are deleted.`
    : `It expires ${when}.`
  return `${end} A scheduled sweep tries again after the expiry. To delete it now, run ${step('teardown')}.`
}

/**
 * Why the current credentials can't delete the cluster; undefined when they can. A later step may have switched to another account,
 * which has nothing of the cluster, so the deletion would look like a success.
 */
async function credentialsMismatch(
  { aws, spec }: Context<ClusterRef>,
  { account, machines }: JobRecord,
  { isWholeJob }: Pick<ActionIo, 'isWholeJob'>,
): Promise<string | undefined> {
  const remains = `${spec.clusterName} was not deleted${sourceFor({ machines }).isCharged ? ' and costs money' : ''}`
  try {
    const caller = await callerIdentity(needingOnlyEc2({ aws, cluster: spec.clusterName }).sts)
    if (!account || caller.account === account) return undefined
    return `${remains}: it is in account ${account}, but the credentials are now those of ${caller.account}. Don’t switch accounts before the cleanup.`
  } catch (error) {
    // The deletion itself reports any other error.
    const fault = credentialFault(error)
    if (!fault) return undefined
    if (isWholeJob) return `${remains}. ${credentialHint(fault, process.env)}`
    return `${remains}: the AWS credentials of this job have expired, or the post step of a second configure-aws-credentials removed them. Set the permission id-token: write, or role-duration-seconds to the length of the job.`
  }
}

/**
 * After a cancellation, or a failure without a teardown: reports what exists, and until when it costs money.
 * A cancelled run may have stopped between two calls, so this gives all resources the same expiry tag.
 * Machines are left out, because their tag must match their timer.
 */
export async function reportRunningCluster(
  context: Context<Pick<ClusterSpec, 'clusterName' | 'ttl'>>,
  io: Pick<ActionIo, 'summary'>,
  how: 'was interrupted' | 'failed',
): Promise<void> {
  const { spec, aws, clock, log } = context
  const { clusterName: cluster } = spec
  const found = await findAll(aws, { cluster })
  const residue = namesByKind(found)
  if (!listResidue(residue).length) return log.info(`the run ${how}, and ${cluster} has no resources`)
  const latest = (await migrateView(aws, viewOf(cluster, found))).expiresAt
  const expiry = latest || timeFrom(clock.now(), spec.ttl ?? BACKSTOP_SECONDS)
  const until = timeTag(expiry)
  if (how === 'was interrupted')
    await tagFound(
      aws,
      found.filter(({ kind }) => kind !== machines),
      { ...permitExpiry({ from: expiry, to: expiry }).tags, [tagKeys.cancelledAt]: timeTag(clock.now()) },
    )
  if (neverExpires(latest))
    return log.warning(
      `The run ${how}. ${cluster} ${latest === NEVER ? 'is protected' : 'has no ttl'}, so its resources are kept: ${formatCounts(residue)}.`,
    )
  const resources = formatCounts(residue)
  const costs = await isCharged(aws, cluster, found)
  const target = { ...context, cluster }
  if (await findObstacle(target))
    return log.warning(
      `The run ${how}, and ${cluster} remains: ${resources}. ${describeRemains(await findRemains(target), clock.now())}`,
    )
  const message = costs
    ? `The run ${how}. These resources of ${cluster} exist and cost money until ${until}: ${resources}. Then the machines shut down, and a sweep deletes the rest. To delete everything now, run ${step('teardown')}.`
    : `The run ${how}. These resources of ${cluster} exist, free of charge: ${resources}. A sweep deletes them after ${until}.`
  const event = { type: 'stays', cluster, until, resources, costs } as const
  if (!costs) return log.notice(message, event)
  log.warning(message, event)
  await io.summary(`## ⚠️ \`${cluster}\` still exists\n\n${plain(message)}`)
}
