import type { Context } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { isDown, probeServers } from './await-nodes.ts'

/** A server whose API is ready. @throws UserError if there is none */
export async function findReadyServer(
  context: Context,
  servers: readonly ClusterNode[],
): Promise<ClusterNode> {
  const statuses = await probeServers(context, servers)
  const member = statuses.find(({ status }) => status.voter && !isDown(status))
  if (member) return member.node
  throw new UserError('no server’s API is ready', {
    code: 'no-ready-server',
    hint: `Run ${step(['bootstrap-first-server', 'join-servers'])} first.`,
  })
}
