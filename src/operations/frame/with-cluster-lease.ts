import type { Context } from '../../context/context.ts'
import { withLease } from '../../context/lease/with-lease.ts'
import { openContext, regionOf } from '../../context/open-context.ts'
import type { ClusterSpec } from '../../decisions/settings/spec.ts'
import { BACKSTOP_SECONDS } from '../../decisions/state/expiry.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { callerIdentity } from '../../platform/aws/identity.ts'
import { type JobRecord, states } from '../../platform/github/job-files.ts'
import { noteUse, readUse } from '../../platform/github/job-records.ts'
import { hasIdentityToken, jobRoleOf } from '../../platform/github/renew-credentials.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { processMark } from '../../runtime/process-mark.ts'
import { checkContextOf } from '../../verify/checks/probes/check-context-of.ts'
import { awaitOtherDrill } from '../../verify/drills/other-drill.ts'
import { awaitEarlierVerifications } from '../../verify/finish-verification.ts'
import { leaseContext } from './end-job.ts'

type LeaseIo = ActionIo & { readonly shares?: boolean | undefined }

/** Runs `work` while no other job uses the cluster. The lease lasts until the post step. */
export async function withClusterLease<Result>(
  spec: ClusterSpec,
  io: LeaseIo,
  work: (context: Context, note: Note) => Promise<Result>,
): Promise<Result> {
  const { onBusy, timeout, ttl = BACKSTOP_SECONDS } = spec
  // Without a post step nothing would release the lease.
  const idleSeconds = io.hasPostStep ? ttl : 0
  const note = startRecord(spec, io)
  try {
    const { shared, leavesLease } = joinJob(spec.clusterName, io)
    const lease = leaseContext(spec, io)
    note({ job: lease.run.job, leavesLease })
    await awaitEarlierVerifications(spec.clusterName, io)
    return await withLease(lease, { onBusy, timeout, idleSeconds, shared }, async (signal) => {
      const context = openContext(spec, { ...io, signal })
      // The post step has to release the lease, also after the job's credentials have expired.
      if (hasIdentityToken(io.env)) note({ role: jobRoleOf(await callerIdentity(context.aws.sts)) })
      // `verify-ha` takes no lease. The machines that its drill has switched off must not be started while it measures.
      if (allNodes(await context.nodes()).some(({ underDrill }) => underDrill))
        await awaitOtherDrill(checkContextOf(context))
      return work(context, note)
    })
  } catch (error) {
    note({ failed: true })
    throw error
  }
}

/**
 * The steps of a job have one lease. A command in between leaves it to them. Post steps run in reverse, and the first one releases it, while
 * the job still has its credentials. But no waiting job may get a cluster that a later post step is about to delete.
 */
function joinJob(cluster: string, { env, isWholeJob, shares = false }: LeaseIo) {
  const earlier = readUse(env, cluster)
  noteUse(env, cluster, isWholeJob ? undefined : shares ? 'shares' : 'holds')
  return {
    shared: shares && (earlier ?? 'shares') === 'shares',
    leavesLease: isWholeJob ? earlier !== undefined : earlier === 'deletes',
  }
}

/** Updates the record and saves it at once, as the step may be killed at any time. */
export type Note = (more: Partial<JobRecord>) => void

/** Creates the record of a step. @throws UserError when no region is set */
export function startRecord(spec: ClusterSpec, { state, env }: Pick<ActionIo, 'state' | 'env'>): Note {
  let record: JobRecord = {
    clusterName: spec.clusterName,
    awsRegion: regionOf(spec.awsRegion, env),
    ttl: spec.ttl ?? BACKSTOP_SECONDS,
    timeout: spec.timeout,
    teardown: 'never',
    hold: spec.holdOnFailure,
    process: { pid: process.pid, mark: processMark() },
    heldLease: false,
    failed: false,
    existedBefore: false,
  }
  const note: Note = (more) => {
    record = { ...record, ...more }
    states.record.save({ state }, record)
  }
  note({})
  return note
}
