import type { Context } from '../context/context.ts'
import type { Phase } from '../context/phase.ts'
import { assertLaunchable } from '../context/unknown-settings.ts'
import { agentGroups } from '../decisions/settings/agent-groups.ts'
import type { ClusterNode } from '../decisions/state/nodes.ts'
import { blocksPods } from '../decisions/values/labels.ts'
import { runTogether } from '../platform/nodes/run-together.ts'
import { UserError } from '../runtime/errors.ts'
import { DETAIL, nodesAre } from '../runtime/events.ts'
import { step } from '../runtime/next-step.ts'
import { isOrAre, pluralize, pluralizeAll } from '../runtime/pluralize.ts'
import { type AgentProbe, awaitRegistered, findUnregistered } from './nodes/await-agents.ts'
import { isDown, probeServers } from './nodes/await-nodes.ts'
import { noMachines, settledNodes } from './nodes/await-ready.ts'
import { installOn } from './nodes/install-on.ts'
import { deleteNodesByName, labelAgents, mayRegister } from './nodes/nodes-by-name.ts'
import { awaitCaHash, startAgents } from './nodes/start-joining.ts'

/** Joins all agents at once, 50 per command. Done when each is registered and has its role label. */
export const joinAgents: Phase = {
  name: 'join-agents',
  async run(context) {
    const { servers, agents } = await settledNodes(context, ['server', 'agent'])
    if (!servers.length) throw noMachines(context.spec.clusterName)
    if (!agents.length) return context.log.info('the cluster has no agents', DETAIL)
    warnAboutTaints(context)
    const readyServer = await findReadyServer(context, servers)
    const missing = await findUnregistered(context, agents, 0)
    if (missing.length) await join(context, missing, readyServer)
    else
      context.log.info(
        `${pluralizeAll(agents.length, 'agent')} ${isOrAre(agents.length)} already registered`,
        nodesAre('joined', agents),
      )
    await labelAgents(context, agents, readyServer)
  },
}

/** Warns if every node is tainted. That is no error, as all workloads may tolerate the taints, but RKE2's own add-ons don't. */
function warnAboutTaints({ spec, log }: Context): void {
  if (![spec.serverTaints, ...agentGroups(spec).map(({ taints }) => taints)].every(blocksPods)) return
  log.warning(
    'every node has a taint, so pods without a toleration stay Pending, including RKE2’s metrics server and ingress, and Hubble’s relay and UI. Leave one group in node-groups without taints, or set server-taints: none',
  )
}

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

async function join(
  context: Context,
  missing: readonly AgentProbe[],
  readyServer: ClusterNode,
): Promise<void> {
  const { log } = context
  const agents = missing.map(({ node }) => node)
  const through = (await context.balancer())?.joinAddress ?? readyServer.privateIp
  const newMachines = missing.filter(isNewMachine).map(({ node }) => node.name)
  if (newMachines.length) assertLaunchable(context)
  const [caHash] = await runTogether(context, [
    (own) => awaitCaHash(own, readyServer),
    (own) => installOn(own, agents),
    (own) => deleteNodesByName(own, newMachines, readyServer),
  ])
  await startAgents(context, agents, { through, caHash })
  await awaitRegistered(context, agents)
  log.info(
    `${pluralize(agents.length, 'agent')} ${isOrAre(agents.length)} registered`,
    nodesAre('joined', agents),
  )
}

/** Whether a Node of this machine's name must be a former machine's: no server has accepted this machine, and none will while that Node exists. */
const isNewMachine = ({ status }: AgentProbe) => !status.joined && !mayRegister(status)
