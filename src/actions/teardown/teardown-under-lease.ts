import type { LeaseContext, LeaseOptions } from '../../context/acquire-lease.ts'
import { permitDeletion } from '../../context/destroy.ts'
import { needingOnlyEc2 } from '../../context/needing-only-ec2.ts'
import { withLease } from '../../context/with-lease.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { DeletionPostponed, finishTeardown, type Teardown } from './teardown.ts'
import { beginUnlessKept, type RunTeardown, teardownUnlessKept } from './teardown-unless-kept.ts'

interface Options extends Pick<LeaseOptions, 'onBusy' | 'isCleanup'> {
  /** Whether even the machines wait for the lease, because another run may have taken the cluster over. */
  readonly needsLease?: boolean
}

/**
 * Runs `teardownUnlessKept` under the cluster's lease. While only Systems Manager is down there are no leases, and no other run can work
 * on the cluster either. What costs money is then deleted without one, and the rest waits for it.
 * @param check throws if the cluster is not the one that was meant. The name may change hands while this run waits for the lease
 */
export function teardownUnderLease(
  context: RunTeardown & LeaseContext,
  { needsLease, ...options }: Options,
  check?: (aws: AwsClients) => Promise<void>,
): Promise<Teardown> {
  const { cluster, log, timeout } = context
  const aws = needingOnlyEc2(context)
  let early: Awaited<ReturnType<typeof beginUnlessKept>>
  const meanwhile = async () => {
    try {
      await check?.(aws)
      early = await beginUnlessKept(context)
    } catch (error) {
      context.signal.throwIfAborted()
      if (error instanceof DeletionPostponed) throw error
      log.info(`the deletion of ${cluster} has to wait for its lease: ${firstLineOf(error)}`)
    }
  }
  const duringOutage = needsLease ? undefined : { aws, meanwhile }
  const lease = { ...options, timeout, idleSeconds: 0, deletes: true, duringOutage }
  return withLease(context, lease, async (signal) => {
    await check?.(context.aws)
    if (!early) return teardownUnlessKept({ ...context, signal })
    // Another run may have had the lease first, and protected what it has found.
    const permit = await permitDeletion({ ...context, signal })
    return finishTeardown({ ...early.permitted, signal, permit }, early.begun)
  })
}
