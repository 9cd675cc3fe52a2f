import type { ClusterRef, Context } from '../../context/context.ts'
import { ClusterKeptError, permitExpiry } from '../../context/destroy.ts'
import { ClusterBusyError, type LeaseContext } from '../../context/lease/acquire-lease.ts'
import { withLease } from '../../context/lease/with-lease.ts'
import type { ClusterSpec } from '../../decisions/settings/spec.ts'
import { viewOf } from '../../decisions/state/cluster-view.ts'
import { NEVER, timeFrom } from '../../decisions/state/expiry.ts'
import { tagKeys, timeTag } from '../../decisions/state/tags.ts'
import {
  findAll,
  formatCounts,
  isCharged,
  listNames,
  namesByKind,
  tagFound,
  tryFindAll,
} from '../../phases/leftovers/find-resources.ts'
import { machines } from '../../phases/leftovers/machines.ts'
import { teardownUnlessKept } from '../../phases/teardown-unless-kept.ts'
import { credentialHint } from '../../platform/aws/credential-hints.ts'
import { credentialFault } from '../../platform/aws/errors.ts'
import { callerIdentity } from '../../platform/aws/identity.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import type { Kit } from '../../runtime/define-action.ts'
import { describeError, JobFailure } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import type { JobRecord } from './job-record.ts'

// GitHub gives a cancelled job 5 minutes, and kills its processes 15 seconds earlier (actions/runner, JobDispatcher).
// The step itself may have taken 10 seconds to end; other post steps and the report still need time after this one.
const SECONDS_AFTER_CANCEL = 200

/**
 * Deletes the cluster at the end of its job.
 * @throws JobFailure when something is left that costs money: nobody would notice in a green job. A cancelled job is not green anyway.
 */
export async function deleteWithJob(
  context: Context<Pick<ClusterSpec, 'clusterName' | 'timeout'>>,
  { lease, record, cancelled }: { lease: LeaseContext; record: JobRecord; cancelled: boolean },
  kit: Pick<Kit, 'summary' | 'isWholeJob'>,
): Promise<void> {
  const { spec, log } = context
  const cluster = spec.clusterName
  const timeout = cancelled ? Math.min(spec.timeout, SECONDS_AFTER_CANCEL) : spec.timeout
  log.info(`cleanup: deleting ${cluster} (teardown: ${record.teardown})`)
  const report = (description: string) => {
    if (!cancelled) throw new JobFailure(description, { code: 'resources-left' })
    log.warning(description)
  }
  const mismatch = await credentialsMismatch(context, record, kit)
  if (mismatch) return report(mismatch)
  try {
    const { removed, residue } = await withLease(
      { ...lease, log },
      { onBusy: 'fail', timeout, idleSeconds: 0, deletes: true },
      (signal) =>
        teardownUnlessKept({
          ...context,
          cluster,
          signal,
          timeout,
          reason:
            record.teardown === 'always' ? { because: 'named', by: 'teardown' } : { because: 'created' },
          onlyOwn: true,
          leavesRestToSweep: true,
        }),
    )
    if (listNames(removed).length || !listNames(residue).length)
      log.info(`${cluster} is deleted (teardown: ${record.teardown})`, {
        type: 'deleted',
        cluster,
        complete: true,
      })
  } catch (error) {
    if (error instanceof ClusterBusyError || error instanceof ClusterKeptError)
      return log.notice(`${cluster} stays: ${error.message}`)
    const { description, costs } = await describeLeftovers(context)
    await kit.summary(`## ⚠️ \`${cluster}\` is not fully deleted\n\n${description}`)
    const full = `${description}\n${describeError(error)}`
    if (costs) report(full)
    else log.warning(full, { type: 'deleted', cluster, complete: false })
  }
}

const nextStep = () =>
  `A scheduled sweep deletes it after its ttl. To delete it now, run ${step('teardown')}.`

/**
 * Why the current credentials can't delete the cluster; undefined when they can. A later step may have switched to another account,
 * which has nothing of the cluster, so the deletion would look like a success.
 */
async function credentialsMismatch(
  { aws, spec }: Context<ClusterRef>,
  { account, machines }: JobRecord,
  { isWholeJob }: Pick<Kit, 'isWholeJob'>,
): Promise<string | undefined> {
  const remains = `${spec.clusterName} was not deleted${sourceFor({ machines }).isCharged ? ' and costs money' : ''}`
  try {
    const now = await callerIdentity(aws.sts)
    if (!account || now.account === account) return undefined
    return `${remains}: it is in account ${account}, but the credentials are now those of ${now.account}. Don’t switch accounts before the cleanup. ${nextStep()}`
  } catch (error) {
    // The deletion itself reports any other error.
    const fault = credentialFault(error)
    if (!fault) return undefined
    if (isWholeJob) return `${remains}. ${credentialHint(fault, process.env)} ${nextStep()}`
    return `${remains}: the AWS credentials of this job have expired, or the post step of a second configure-aws-credentials removed them. Set the permission id-token: write, or role-duration-seconds to the length of the job. ${nextStep()}`
  }
}

/** Lists what is left, and whether any of it costs money. */
async function describeLeftovers({ aws, spec }: Context<ClusterRef>) {
  const { found, failedSearches } = await tryFindAll(aws, { cluster: spec.clusterName, fromKubernetes: true })
  const left = listNames(namesByKind(found))
  const unknown = failedSearches.length
    ? [`${failedSearches.map(({ kind }) => kind.name).join(', ')}: could not be listed`]
    : []
  const costs = unknown.length > 0 || (await isCharged(aws, spec.clusterName, found))
  const all = [...left, ...unknown].join(', ') || 'nothing that AWS lists'
  return {
    costs,
    description: `${spec.clusterName} was not fully deleted. These resources remain, ${costs ? 'and some of them cost money' : 'free of charge'}: ${all}. The next scheduled sweep deletes them. To delete them now, run ${step('teardown')}.`,
  }
}

/**
 * After a cancellation, or a failure without a teardown: reports what exists, and until when it costs money. A cancelled run may have been between
 * two calls, so it gives all resources the same expiry. The tag of a machine stays that of its timer.
 */
export async function reportRunningCluster(
  { spec, aws, clock, log }: Context<Pick<ClusterSpec, 'clusterName' | 'ttl'>>,
  kit: Pick<Kit, 'summary'>,
  how: 'was interrupted' | 'failed',
): Promise<void> {
  const { clusterName: cluster } = spec
  const found = await findAll(aws, { cluster })
  const residue = namesByKind(found)
  if (!listNames(residue).length) return log.info(`the run ${how}, and ${cluster} has no resources`)
  const latest = viewOf(cluster, found).expiresAt
  const to = latest || timeFrom(clock.now(), spec.ttl)
  const until = timeTag(to)
  if (how === 'was interrupted')
    await tagFound(
      aws,
      found.filter(({ kind }) => kind !== machines),
      { ...permitExpiry({ from: to, to }).tags, [tagKeys.cancelledAt]: timeTag(clock.now()) },
    )
  if (latest === NEVER)
    return log.warning(
      `The run ${how}. ${cluster} is protected, so its resources are kept: ${formatCounts(residue)}.`,
    )
  const resources = formatCounts(residue)
  const costs = await isCharged(aws, cluster, found)
  const message = costs
    ? `The run ${how}. These resources of ${cluster} exist and cost money until ${until}: ${resources}. Then the machines shut down, and a sweep deletes the rest. To delete everything now, run ${step('teardown')}.`
    : `The run ${how}. These resources of ${cluster} exist, free of charge: ${resources}. A sweep deletes them after ${until}.`
  const event = { type: 'stays', cluster, until, resources, costs } as const
  if (!costs) return log.notice(message, event)
  log.warning(message, event)
  await kit.summary(`## ⚠️ \`${cluster}\` still exists\n\n${message}`)
}
