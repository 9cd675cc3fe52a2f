import type { Context } from '../../context/context.ts'
import { type AgentStep, whyNotDrain } from '../../decisions/machines/agent-steps.ts'
import { nodesOf, type UpgradeStep } from '../../decisions/machines/upgrade-plan.ts'
import { readyWorkloads } from '../../decisions/placement/ready-workloads.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { summarizeNames } from '../../phases/nodes/await-ready.ts'
import { awaitWorkloads, readWorkloads } from '../../phases/nodes/await-workloads.ts'
import { drainNode, uncordonNodes } from '../../phases/nodes/drain-node.ts'
import { storePolicies } from '../../phases/nodes/install-on.ts'
import { readPlacement } from '../../phases/nodes/read-placement.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { nodesAre } from '../../runtime/events.ts'
import { restartNodes, type StepOptions } from './restart-nodes.ts'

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

// Applications may need minutes to start elsewhere.
const DRAIN_SECONDS = 600

/**
 * Drains these agents if their pods can run elsewhere, restarts them, and waits until the workloads that were ready are ready again.
 * @throws UserError if pods don't leave, or a node or a workload does not come back
 */
async function upgradeAgents(
  context: Context,
  step: AgentStep,
  options: StepOptions & { seed: ClusterNode },
): Promise<void> {
  const { agents } = step
  const { cancelled, seed } = options
  const names = summarizeNames(agents.map(({ name }) => name))
  const withinSeconds = options.drainSeconds ?? Math.min(DRAIN_SECONDS, context.spec.timeout)
  const cancellable = { ...context, signal: anySignal(context.signal, cancelled) }
  const placement = await readPlacement(cancellable, seed)
  // Pods have moved since the plan was made.
  const undrained = step.undrained ?? whyNotDrain(placement, agents)
  try {
    if (undrained) context.log.info(`${names}: no drain, as ${undrained}`)
    else
      await runTogether(
        cancellable,
        agents.map(
          (agent) => (own: Context) => drainNode(own, agent, { seed, withinSeconds, comesBack: true }),
        ),
      )
    await restartNodes(context, agents, options)
  } finally {
    await uncordonNodes(context, seed)
  }
  await awaitWorkloads(context, readyWorkloads(placement), { seed, after: `the restart of ${names}` })
}
