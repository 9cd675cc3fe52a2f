import type { Context } from '../../context/context.ts'
import { type ConfigChange, changeText } from '../../decisions/node-config/config-change.ts'
import { type ClusterNode, nodeNamesOf, type Role } from '../../decisions/state/nodes.ts'
import { artifactsUrl } from '../../decisions/values/version.ts'
import { withoutTraffic } from '../../features/load-balancer/phases/out-of-balancer.ts'
import { summarizeNames } from '../../phases/nodes/await-ready.ts'
import { handOverLeadership } from '../../phases/nodes/drain-node.ts'
import { protectCharts } from '../../phases/nodes/protect-charts.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { upgradeRke2 } from '../../platform/nodes/upgrade-scripts.ts'
import { nodesAre } from '../../runtime/events.ts'
import { awaitNodesReady, awaitStable, awaitStillStable } from './await-settled.ts'
import { withRollback } from './rollback.ts'

export interface StepOptions {
  /** The exact version of RKE2. */
  readonly version: string
  /** What the servers run after the step. */
  readonly serverVersions: readonly string[]
  readonly config: Readonly<Record<Role, ConfigChange>>
  /** Ends the wait for pods to leave. Once they have left, the step runs to its end. */
  readonly cancelled: AbortSignal
  /** The input `drain-timeout`. */
  readonly drainSeconds?: number | undefined
}

/**
 * Restarts one server, or some agents, with a version and its settings, and waits until the next node may follow.
 * A server is out of the load balancer meanwhile.
 * @param seed a server whose API shows the nodes
 * @throws UserError if a node does not come back; RolledBackError if it does with its former settings
 */
export async function restartNodes(
  context: Context,
  nodes: readonly ClusterNode[],
  { version, serverVersions, config, seed }: Omit<StepOptions, 'cancelled'> & { seed: ClusterNode },
): Promise<void> {
  const { spec, runner, clock, log } = context
  const server = nodes.find((node) => node.role === 'server')
  const role = server ? 'server' : 'agent'
  const { servers } = await context.nodes()
  const restart = async () => {
    if (server && servers.length > 1) {
      await awaitStillStable(context, server)
      // Hand over as late as this: a handover can fail Helm's writes, and any server may have become the leader meanwhile.
      await handOverLeadership(context, server, servers)
    }
    log.info(`${summarizeNames(nodeNamesOf(nodes))}: restarting`, nodesAre('joining', nodes))
    const script = upgradeRke2(`rke2-${role}`, {
      version,
      artifactsUrl: artifactsUrl(spec.artifactUrl, version),
      order: String(clock.now()),
      keys: config[role].keys,
      config: changeText(config[role]),
      leaves: role === 'server' && servers.length > 1,
    })
    answersOf(await runner.run(script, nodes))
    await withRollback(context, nodes, role, (bounded) => awaitNodesReady(bounded, nodes, { version, seed }))
  }
  await (server ? withoutTraffic(context, server, restart) : restart())
  // The restart may have interrupted a chart, which needs another attempt.
  if (server) await protectCharts(context, [server], serverVersions)
  await awaitStable(context, seed)
}
