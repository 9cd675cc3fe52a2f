import type { Context, ResolvedContext } from '../../context/context.ts'
import type { Phase } from '../../context/phase.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { blocksPods } from '../../decisions/values/labels.ts'
import { type AgentProbe, awaitRegistered, findUnregistered } from '../../phases/nodes/await-agents.ts'
import { noMachines, settledNodes } from '../../phases/nodes/await-ready.ts'
import { installOn } from '../../phases/nodes/install-on.ts'
import { deleteNodesByName, labelAgents, mayRegister } from '../../phases/nodes/nodes-by-name.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { awaitCaHash, startAgents } from '../../phases/nodes/start-joining.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { DETAIL, nodesAre } from '../../runtime/events.ts'
import { isOrAre, pluralize, pluralizeAll } from '../../runtime/pluralize.ts'
import { assertLaunchable } from '../../settings/unknown-settings.ts'
import { agentGroups } from '../../settings/values/agent-groups.ts'

/** Joins all agents at once, 50 per command. Done when each is registered and has its role label. */
export const joinAgents: Phase = {
  name: 'join-agents',
  async run(context) {
    const all = await settledNodes(context, ['server', 'agent'])
    const servers = all.servers.filter(({ leaving }) => !leaving)
    const agents = all.agents.filter(({ leaving }) => !leaving)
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
  const taintsByPool = [spec.serverTaints, ...agentGroups(spec).map(({ taints }) => taints)]
  if (!taintsByPool.every(blocksPods)) return
  log.warning(
    'every node has a taint, so pods without a toleration stay Pending, including RKE2’s metrics server and ingress, and Hubble’s relay and UI. Leave one group in node-groups without taints, or set server-taints: none',
  )
}

async function join(
  context: ResolvedContext,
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

/** Whether no server has accepted this machine. A Node with its name is then a former machine's, and keeps it from joining. */
const isNewMachine = ({ status }: AgentProbe) => !status.joined && !mayRegister(status)
