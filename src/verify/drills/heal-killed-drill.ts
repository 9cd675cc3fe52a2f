import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import type { CheckContext } from '../checks/probes/check-context.ts'
import { awaitOtherDrill } from './other-drill.ts'
import { returnPower, waitForRecovery } from './wait-for-recovery.ts'

/**
 * Starts machines that a drill stopped and could not start again because its run was killed. This comes before the checks, so that
 * they see the cluster as it was before the drill.
 * @throws UserError if the drill is still running, see {@link awaitOtherDrill}
 */
export async function healKilledDrill(context: CheckContext): Promise<void> {
  if (!(await findVictims(context)).length) return
  await awaitOtherDrill(context)
  const victims = await findVictims(context)
  if (!victims.length) return
  for (const { name, state } of victims)
    context.log.warning(`starting ${name}, which an interrupted drill left ${state}`)
  await returnPower(context, victims)
  await waitForRecovery(context)
  // Without an API, what the drill had created could not be deleted.
  await awaitOtherDrill(context)
}

async function findVictims(context: CheckContext): Promise<ClusterNode[]> {
  return allNodes(await context.nodes()).filter(({ underDrill }) => underDrill)
}
