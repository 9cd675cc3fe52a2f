import type { ResolvedContext } from '../../context/context.ts'
import { mayBeOffline } from '../../decisions/cilium/cilium-agents.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { awaitJoined, probeServers } from '../../phases/nodes/await-nodes.ts'
import { settledNodes } from '../../phases/nodes/await-ready.ts'
import { UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'

/** What the work on a cluster's Cilium needs. */
export interface Cilium {
  /** Its settings give Cilium's values. */
  readonly context: ResolvedContext
  /** The server that runs the scripts. */
  readonly server: ClusterNode
  readonly servers: readonly ClusterNode[]
  /** The number of servers and agents. */
  readonly machines: number
  /** How many of those are agents at the edge that are offline. */
  readonly offline: number
}

/**
 * @param options.wasReady whether a server has answered earlier in this run, so that silent ones are only busy
 * @throws UserError if no server's API is ready
 */
export async function openCilium(context: ResolvedContext, { wasReady = false } = {}): Promise<Cilium> {
  const { servers, agents } = await settledNodes(context, ['server', 'agent'])
  const server = await findVoter(context, servers, wasReady || servers.length === 1)
  // The mesh in the machines' tags counts, not the inputs of this step.
  const spec = { ...context.spec, ...(server.mesh ? { mesh: server.mesh } : {}) }
  const offline = agents.filter((node) => node.state !== 'running' && mayBeOffline(node, spec)).length
  return { context: { ...context, spec }, server, servers, machines: servers.length + agents.length, offline }
}

/**
 * Finds a server that votes in etcd.
 * @param mayBeBusy waits for a server whose RKE2 runs: while charts are installed, a small machine may answer late
 * @throws UserError without a voter
 */
async function findVoter(
  context: ResolvedContext,
  servers: readonly ClusterNode[],
  mayBeBusy: boolean,
): Promise<ClusterNode> {
  const probed = await probeServers(context, servers)
  const voter = probed.find(({ status }) => status.voter)
  if (voter) return voter.node
  const busy = mayBeBusy && probed.find(({ status }) => status.unit === 'active')
  if (!busy)
    throw new UserError('no server’s API is ready', {
      code: 'no-ready-server',
      hint: `Run ${step('bootstrap-first-server')} first.`,
    })
  await awaitJoined(context, busy.node)
  return busy.node
}
