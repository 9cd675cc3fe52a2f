import type { Context } from '../../context/context.ts'
import { type AgentStep, whyNotDrain } from '../../decisions/machines/agent-steps.ts'
import { readyWorkloads } from '../../decisions/placement/ready-workloads.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { summarizeNames } from '../../phases/nodes/await-ready.ts'
import { awaitWorkloads } from '../../phases/nodes/await-workloads.ts'
import { drainNode, uncordonNodes } from '../../phases/nodes/drain-node.ts'
import { readPlacement } from '../../phases/nodes/read-placement.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { restartNodes, type StepOptions } from './restart-nodes.ts'

// Applications may need minutes to start elsewhere.
const DRAIN_SECONDS = 600

/**
 * Drains these agents if their pods can run elsewhere, restarts them, and waits until the workloads that were ready are ready again.
 * @throws UserError if pods don't leave, or a node or a workload does not come back
 */
export async function upgradeAgents(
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
