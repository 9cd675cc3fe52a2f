import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { quorumOf } from '../../decisions/state/quorum.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { leaderOf } from '../checks/etcd.ts'
import type { CheckContext } from '../checks/probes/check-context.ts'
import { queryNodes } from '../checks/probes/query-nodes.ts'
import { serverScript } from '../checks/probes/server-script.ts'
import { fail, type Verdict } from '../checks/verdict/check.ts'

/** The server with the etcd leader, or why no server may be stopped. */
export async function findLeader(
  context: CheckContext,
  servers: readonly ClusterNode[],
): Promise<ClusterNode | Verdict> {
  return (
    failIfNotReady(servers) ??
    leaderOf(await queryNodes(context, serverScript({ atOnce: true }), servers)) ??
    fail('no-leader', 'not started: no etcd leader found', 'Run the drill again when the etcd check passes.')
  )
}

export const tooFewServers = (reason: string): Verdict =>
  fail('too-few-servers', `not started: ${reason}`, 'This drill needs at least 3 servers.')

/** Checks that the remaining servers would keep the quorum. */
export function failIfNotReady(servers: readonly ClusterNode[]): Verdict | undefined {
  const running = servers.filter(({ state }) => state === 'running')
  if (!quorumOf(servers.length).tolerated)
    return tooFewServers(
      `a cluster with ${pluralize(servers.length, 'server')} can’t survive a server failure`,
    )
  if (running.length < servers.length)
    return fail(
      'servers-stopped',
      `not started: only ${running.length} of ${servers.length} servers are running`,
      'Start the other servers first.',
    )
  return undefined
}
