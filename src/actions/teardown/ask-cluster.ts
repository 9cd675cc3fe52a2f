import type { TeardownContext } from '../../context/teardown-context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { findMachines } from '../../platform/machines/find-machines.ts'
import { findListed, type Listed } from '../../platform/nodes/find-listed.ts'
import { ssmRunner } from '../../platform/nodes/ssm-runner.ts'
import { failuresOf, firstLineOf } from '../../runtime/errors.ts'

// Machines cost money while a deletion waits. With the cancellation of the command, it waits 30 s at most.
const ANSWER_MS = 20_000

/** The reason for no answer, if nothing can change in the cluster any more. */
export const ALL_OFF = 'no server was running'

/**
 * Asks the servers which of these volumes and load balancers their cluster lists. The first answer counts. Throws only if the run is cancelled.
 * @returns the answer, or why there is none
 */
export async function askCluster(
  { aws, cluster, clock, signal }: Pick<TeardownContext, 'aws' | 'cluster' | 'clock' | 'signal'>,
  asked: readonly Leftover[],
): Promise<{ answer?: Listed; unanswered?: string }> {
  const [deadline, answered] = [clock.now() + ANSWER_MS, new AbortController()]
  const runner = ssmRunner({ ssm: aws.ssm, clock, signal })
  const ask = (server: ClusterNode) =>
    findListed(runner, server, asked, { deadline, signal: answered.signal })
  try {
    const machines = await findMachines(aws, cluster)
    const servers = machines.filter(({ role, state }) => role === 'server' && state === 'running')
    if (!servers.length) return { unanswered: ALL_OFF }
    return { answer: await Promise.any(servers.map(ask)) }
  } catch (error) {
    signal.throwIfAborted()
    return { unanswered: firstLineOf(failuresOf(error)[0]) }
  } finally {
    answered.abort()
  }
}
