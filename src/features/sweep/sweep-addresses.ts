import { ClusterBusyError } from '../../context/acquire-lease.ts'
import { withLease } from '../../context/with-lease.ts'
import { abandonedRules } from '../../decisions/network/group-rules.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { closeAbandoned } from '../../phases/close-addresses.ts'
import { findClusterGroups } from '../../platform/aws/security-groups.ts'
import type { SweepContext, SweepResults } from './sweep-cluster.ts'

/** A job that may still be running holds the lease, and keeps its address. */
const LEASE = { onBusy: 'fail', timeout: 0, idleSeconds: 0 } as const

/** Closes the addresses that nobody needs any more, in the clusters that stay. Never throws: errors are added to `failures`. */
export async function sweepAddresses(context: SweepContext, { kept, failures }: SweepResults): Promise<void> {
  const { aws, clock, dryRun, log, run } = context
  if (dryRun || !kept.length) return
  const noteFailure = (error: unknown) => {
    if (!(error instanceof ClusterBusyError)) failures.push(error)
    return []
  }
  const groups = await findClusterGroups(aws.ec2).catch(noteFailure)
  const open = groups
    .filter(({ rules }) => abandonedRules(rules, run, clock.now()).length)
    .map(({ tags }) => tags[tagKeys.cluster])
  for (const { name: cluster } of kept.filter(({ name }) => open.includes(name))) {
    const own = { ...context, cluster, log: log.scoped(cluster) }
    await withLease(own, LEASE, () => closeAbandoned(own)).catch(noteFailure)
  }
}
