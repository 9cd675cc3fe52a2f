import type { ResolvedContext } from '../../context/context.ts'
import { runPhases } from '../../context/phase.ts'
import { allNodes, idsOf } from '../../decisions/state/nodes.ts'
import { clusterPhases } from '../../operations/run-start.ts'
import { confirmProtection } from '../../phases/lifetime/ensure-protection.ts'
import { protectCharts } from '../../phases/nodes/prepare-restart.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { passOnImages } from '../container-images/load-images.ts'
import { awaitNewNodes } from '../scale/await-new-nodes.ts'
import { removeAll } from '../scale/remove-nodes.ts'
import { awaitStable } from '../upgrade/await-settled.ts'
import type { Upgrade } from '../upgrade/upgrade-nodes.ts'
import { type Replacement, replacing } from './plan-replacements.ts'

/**
 * Launches and joins a machine in the place of another one, unless an interrupted run has done that.
 * @param upgrade the new machine starts with its version, and so needs no restart
 */
export async function addSuccessor(
  context: ResolvedContext,
  { node }: Replacement,
  upgrade: Upgrade | undefined,
): Promise<void> {
  const known = idsOf(allNodes(await context.nodes()))
  context.log.info(`replacing ${node.name}: its successor joins first`)
  await runPhases(
    [...clusterPhases, passOnImages(), confirmProtection],
    replacing(context, [node], upgrade?.version),
  )
  await awaitNewNodes(context, ({ instanceId }) => !known.includes(instanceId))
  if (node.role !== 'server' || !upgrade) return
  // A server with a newer version brings newer charts.
  const { servers } = await context.nodes()
  await protectCharts(context, servers, [upgrade.version, ...upgrade.running.map(({ version }) => version)])
  await awaitStable(
    context,
    await findReadyServer(
      context,
      servers.filter(({ name }) => name !== node.name),
    ),
  )
}

/** Drains and terminates the machine, once its successor takes pods. */
export const removeReplaced = (
  context: ResolvedContext,
  { node, risks }: Replacement,
  drainSeconds: number,
): Promise<void> => removeAll(context, [node], { drainSeconds, confirmed: risks })
