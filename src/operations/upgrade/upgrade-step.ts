import type { Context } from '../../context/context.ts'
import { nodesOf, type UpgradeStep } from '../../decisions/machines/upgrade-plan.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { summarizeNames } from '../../phases/nodes/await-ready.ts'
import { awaitWorkloads, readWorkloads } from '../../phases/nodes/await-workloads.ts'
import { storePolicies } from '../../phases/nodes/install-on.ts'
import { nodesAre } from '../../runtime/events.ts'
import { restartNodes, type StepOptions } from './restart-nodes.ts'
import { upgradeAgents } from './upgrade-agents.ts'

/** Upgrades the nodes of one step, and waits until the next one may follow. @throws UserError if a node does not come back */
export async function upgradeStep(context: Context, step: UpgradeStep, options: StepOptions): Promise<void> {
  const { servers } = await context.nodes()
  const [seed] = servers
  if ('server' in step) await upgradeServer(context, step.server, options)
  else if (seed) await upgradeAgents(context, step, { ...options, seed })
  context.log.info(
    `${summarizeNames(nodesOf(step).map(({ name }) => name))}: RKE2 ${options.version}`,
    nodesAre('joined', nodesOf(step)),
  )
}

async function upgradeServer(context: Context, server: ClusterNode, options: StepOptions): Promise<void> {
  const workloads = await readWorkloads(context, server)
  // Somebody may have changed the file by hand.
  if (context.changes?.pending.includes('audit-policy')) await storePolicies(context, [server])
  await restartNodes(context, [server], { ...options, seed: server })
  await awaitWorkloads(context, workloads, { seed: server, after: `the restart of ${server.name}` })
}
