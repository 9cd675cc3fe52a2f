import type { Context, ResolvedContext } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { type AgentStatus, awaitAgent } from '../../platform/nodes/scripts.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { awaitJoins } from './await-joins.ts'
import { assertNoForeignData } from './await-nodes.ts'

/** An agent and its last known status. */
export interface AgentProbe {
  readonly node: ClusterNode
  readonly status: AgentStatus
}

/** The agents that do not register within `withinSeconds`, with their status. */
export async function findUnregistered(
  context: Context,
  agents: readonly ClusterNode[],
  withinSeconds: number,
): Promise<AgentProbe[]> {
  const statuses = answersOf(await context.runner.run(awaitAgent({ withinSeconds }), agents))
  const probes = agents.flatMap((node, at) => (statuses[at] ? [{ node, status: statuses[at] }] : []))
  assertNoForeignData(probes)
  return probes.filter(({ status }) => status.unit !== 'active')
}

/** Waits until the Nodes of these agents exist, and their units are active. @throws as `awaitJoins` */
export function awaitRegistered(context: ResolvedContext, agents: readonly ClusterNode[]): Promise<void> {
  const what = 'registered agents'
  context.log.waiting(what, listNodes(agents))
  return awaitJoins(context, agents, {
    what,
    late: 'did not register',
    probe: async (probeContext, nodes, withinSeconds) =>
      (await findUnregistered(probeContext, nodes, withinSeconds)).map(({ node, status }) => ({
        ...{ ...status, node, wasMember: status.joined },
        ...{ lacks: '', crash: '', crashes: [] },
      })),
  })
}
