import type { ResolvedContext } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { installOn, storePolicies } from './install-on.ts'
import { awaitCaHash, startAgents, startServers } from './start-joining.ts'

/**
 * Starts all other nodes of a new cluster as soon as its first server has created the CA. RKE2 itself waits until that server admits them: an
 * agent asks for its configuration every 5 to 10 s, forever (k3s, pkg/agent/config/config.go, Get), and a server imports its images and then
 * waits for etcd. The phases that join them then only wait.
 */
export async function startOthers(context: ResolvedContext, first: ClusterNode): Promise<void> {
  const [balancer, nodes] = await Promise.all([context.balancer(), context.nodes()])
  // The balancer on the user's own machines only learns of the first server once that is ready, and a server that can't connect exits.
  const serversStartLater = context.spec.join === 'serial' || balancer?.joinAddress !== undefined
  const isRunning = ({ state }: ClusterNode) => state === 'running'
  const otherServers = nodes.servers.filter(({ name }) => name !== first.name)
  const servers = serversStartLater ? [] : otherServers.filter(isRunning)
  const agents = nodes.agents.filter(isRunning)
  if (!servers.length && !agents.length) return
  const [caHash] = await runTogether(context, [
    (own) => awaitCaHash(own, first),
    (own) => installOn(own, [...servers, ...agents]),
    (own) => storePolicies(own, servers),
  ])
  const joinTarget = { through: balancer?.joinAddress ?? first.privateIp, caHash }
  await runTogether(context, [
    (own) => (servers.length ? startServers(own, servers, joinTarget) : undefined),
    (own) => (agents.length ? startAgents(own, agents, joinTarget) : undefined),
  ])
}

/** For bootstrap-first-server. The step that joins a node meets its failure again, so that a workflow names the right step. */
export async function tryStartOthers(context: ResolvedContext, first: ClusterNode): Promise<void> {
  try {
    await startOthers(context, first)
  } catch (error) {
    if (context.signal.aborted || !(error instanceof UserError)) throw error
    context.log.info(`not all nodes could start early, so the next steps try again: ${firstLineOf(error)}`)
  }
}
