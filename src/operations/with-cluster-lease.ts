import { awaitEarlierVerifications } from '../actions/verify-ha/finish-verification.ts'
import { awaitRunningDrill } from '../actions/verify-ha/verify-cluster.ts'
import type { Context } from '../context/context.ts'
import { openContext, regionOf } from '../context/open-context.ts'
import { withLease } from '../context/with-lease.ts'
import { BACKSTOP_SECONDS } from '../decisions/state/expiry.ts'
import { idleLeaseSeconds } from '../decisions/state/lease.ts'
import { ignoreSkipped, skipOutages } from '../platform/aws/skip-outages.ts'
import { type JobRecord, states } from '../platform/github/job-files.ts'
import { noteUse, readUse } from '../platform/github/job-records.ts'
import { findJobRole, hasIdentityToken } from '../platform/github/renew-credentials.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { processMark } from '../runtime/process-mark.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'
import { leaseContext } from './end-job.ts'

type LeaseIo = ActionIo & { readonly shares?: boolean | undefined }

/** Runs `work` while no other job uses the cluster. The lease lasts until the post step. */
export async function withClusterLease<Result>(
  spec: ClusterSpec,
  io: LeaseIo,
  work: (context: Context, note: Note) => Promise<Result>,
): Promise<Result> {
  const { onBusy, timeout, ttl } = spec
  // Without a post step nothing would release the lease.
  const idleSeconds = io.hasPostStep
    ? idleLeaseSeconds(ttl, io.env['RUNNER_ENVIRONMENT'] === 'github-hosted')
    : 0
  const note = startRecord(spec, io)
  try {
    const { shared, leavesLease } = joinJob(spec.clusterName, io)
    const lease = leaseContext(spec, io)
    note({ job: lease.run.job, leavesLease })
    await awaitEarlierVerifications(spec.clusterName, io)
    return await withLease(lease, { onBusy, timeout, idleSeconds, shared }, async (signal) => {
      const context = openContext(spec, { ...io, signal })
      note({ gotLease: true, reached: context.aws.policy.outages.reached.all() })
      if (idleSeconds) note({ leasedUntil: io.clock.now() + idleSeconds * 1000 })
      // The post step has to release the lease, also after the job's credentials have expired.
      if (hasIdentityToken(io.env))
        note({ role: await findJobRole(skipOutages(context.aws, ['sts'])).catch(ignoreSkipped) })
      await awaitRunningDrill(context)
      return work(context, note)
    })
  } catch (error) {
    note({ failed: true })
    throw error
  }
}

/**
 * Notes how this step uses the cluster, and returns whether its lease is shared and whether it leaves the
 * release to another step. A job's steps have one lease, which a command between them does not release.
 * Post steps run in reverse order, and the first to run releases the lease, while the job still has its
 * credentials. If a later post step will delete the cluster, the lease stays, so that no waiting job gets it.
 */
function joinJob(cluster: string, { env, isWholeJob, shares = false }: LeaseIo) {
  const earlier = readUse(env, cluster)
  const use = shares ? 'shares' : 'holds'
  noteUse(env, cluster, isWholeJob ? undefined : use)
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
