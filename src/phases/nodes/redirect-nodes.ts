import type { Context, ResolvedContext } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { answersOf, failureOf } from '../../platform/nodes/node-failure.ts'
import { redirectAgent, redirectServer } from '../../platform/nodes/repair-scripts.ts'
import { listNames, listNodes } from '../../runtime/name-ranges.ts'
import { awaitRegistered } from './await-agents.ts'

const isRunning = ({ state, leaving }: ClusterNode) => state === 'running' && !leaving

async function addressesOf(context: Context, servers: readonly ClusterNode[]): Promise<string[]> {
  const joinAddress = (await context.balancer())?.joinAddress
  return [...(joinAddress ? [joinAddress] : []), ...servers.map(({ privateIp }) => privateIp)]
}

/**
 * Gives agents that have outlived their servers the address of this one. Does nothing on those that have not joined yet.
 * @param isRestored whether its data is from a snapshot, in which case the agents' pods are restarted too
 */
export async function redirectAgents(
  context: Context,
  server: ClusterNode,
  { isRestored = false } = {},
): Promise<void> {
  const [addresses, { agents }] = await Promise.all([addressesOf(context, [server]), context.nodes()])
  const running = agents.filter(({ state }) => state === 'running')
  const answers = answersOf(
    await context.runner.run(redirectAgent(addresses, { repair: true, isRestored }), running),
  )
  const restarted = running.filter((_, at) => answers[at]?.restarted).map(({ name }) => name)
  const what = isRestored
    ? 'outlived the former servers, so RKE2 and all pods were restarted'
    : 'could not reach a server, so RKE2 was restarted'
  if (restarted.length) context.log.info(`${listNames(restarted, 4)} ${what}`)
}

/**
 * Makes sure that each node finds a living server at its next start: before nodes restart, and before a server is removed. A node that does
 * not answer gets a warning, as it may be the reason for the run.
 * @param staying the servers that remain; by default all that run
 * @throws UserError if an agent that had to be restarted does not register again
 */
export async function ensureLivingServers(
  context: ResolvedContext,
  staying?: readonly ClusterNode[],
): Promise<void> {
  const { runner, log } = context
  const nodes = await context.nodes()
  const servers = staying ?? nodes.servers.filter(isRunning)
  const agents = nodes.agents.filter(isRunning)
  const addresses = await addressesOf(context, servers)
  const [serverOutcomes, agentOutcomes] = await Promise.all([
    runner.run(redirectServer(addresses), servers),
    runner.run(redirectAgent(addresses, { repair: false }), agents),
  ])
  for (const failure of [...serverOutcomes, ...agentOutcomes].flatMap(failureOf))
    log.warning(`${failure.message}\nThe node may still have the address of a former server.`)
  const restarted = agents.filter((_, at) => agentOutcomes[at]?.ok && agentOutcomes[at].answer.restarted)
  if (!restarted.length) return
  log.info(
    `${listNodes(restarted)} knew none of the remaining servers, so RKE2 was restarted with ${addresses[0]}`,
  )
  await awaitRegistered(context, restarted)
}
