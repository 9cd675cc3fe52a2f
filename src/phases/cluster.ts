import { isIsolated } from '../cluster/settings/backup-settings.ts'
import { runTogether } from '../nodes/run-together.ts'
import { renewBackups } from './backup/configure-backups.ts'
import { bootstrapBeside } from './bootstrap-first-server.ts'
import type { Context } from './context/context.ts'
import { type Phase, runPhases } from './context/phase.ts'
import { installCilium } from './install-cilium.ts'
import { findSeed, joinAgents } from './join-agents.ts'
import { joinServers } from './join-servers.ts'
import { uncordonNodes } from './nodes/drain-node.ts'
import { provisionNodes } from './provision-nodes.ts'
import { finishRemovals } from './remove-nodes.ts'
import type { Restore } from './restore/prepare-restore.ts'
import { restoreFirstServer } from './restore-first-server.ts'
import { startCopy } from './start-copy.ts'
import { startOthers } from './start-others.ts'

/** Agents need only one API server, so they join while the other servers join, and Cilium rolls out to each as it registers. */
const joinAll: Phase = {
  name: 'join',
  async run(context: Context) {
    await finishRemovals(context)
    if (isIsolated(context.spec)) return runPhases([joinServers], context)
    await runTogether(context, [
      (own) => runPhases([joinServers, installCilium], own),
      (own) => runPhases([joinAgents], own),
      endCordons,
    ])
    await renewBackups(context)
  },
}

/** A `scale` or `upgrade` that has stopped may have left a node cordoned. A new cluster has no stored settings, and no such node. */
async function endCordons(context: Context): Promise<void> {
  if (context.changes?.stored === undefined) return
  await uncordonNodes(context, await findSeed(context, (await context.nodes()).servers))
}

/** Everything up to a working cluster; verify-ha proves that it is highly available. */
export const clusterPhases: readonly Phase[] = [provisionNodes, bootstrapBeside(startOthers), joinAll]

/** Everything up to a working cluster with the data of a snapshot. */
export const restorePhases = (restore: Restore): readonly Phase[] => [
  provisionNodes,
  restoreFirstServer(restore),
  joinAll,
]

/** The phases of a run. A new copy of a saved cluster has fewer, as its nodes have joined already. */
export const phasesOf = ({ copy }: Context): readonly Phase[] =>
  copy ? [provisionNodes, startCopy(copy)] : clusterPhases
