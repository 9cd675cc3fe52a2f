import { leaderOf } from '../../actions/verify-ha/checks/etcd.ts'
import { queryAnyNode, queryNodes } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { serverScript } from '../../actions/verify-ha/checks/probes/server-script.ts'
import { fail, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { nodeOfMember } from '../../decisions/state/nodes.ts'
import { quorumOf } from '../../decisions/state/quorum.ts'
import { UserError } from '../../runtime/errors.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { chooseVictim } from '../diagnosis/application.ts'
import { handOverLeadership } from '../drain/drain-scripts.ts'
import type { DrillContext } from './drill.ts'

/** The server with the etcd leader, or why no server may be stopped. */
export async function findLeader(
  context: DrillContext,
  servers: readonly ClusterNode[],
): Promise<ClusterNode | Verdict> {
  return (
    failIfNotReady(servers) ??
    leaderOf(await queryNodes(context, serverScript({ atOnce: true }), servers)) ??
    fail('no-leader', 'not started: no etcd leader found', 'Run the drill again when the etcd check passes.')
  )
}

/** Of these nodes, the context's victim, or the one whose loss tests the probed application most. Without either, `usual`. */
export const aimAt = (
  { application, victim }: DrillContext,
  usual: ClusterNode,
  others: readonly ClusterNode[],
): ClusterNode =>
  others.find(({ name }) => name === victim) ??
  chooseVictim(application, [usual, ...others], ({ name }) => [name]) ??
  usual

/** Lets another server lead etcd. @throws UserError if it does not take over */
export async function moveLeader(context: DrillContext, leader: ClusterNode, to: ClusterNode): Promise<void> {
  if (to === leader) return
  context.log.info(`for this drill, ${to.name} becomes the etcd leader`)
  const answer = await queryAnyNode(context, handOverLeadership([to.privateIp]), [leader])
  if (nodeOfMember(answer.leader) !== to.name)
    throw new UserError(`${nodeOfMember(answer.leader)} became the etcd leader instead of ${to.name}`, {
      code: 'leader-not-moved',
      hint: 'Nothing was broken. Run the drill again.',
    })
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
