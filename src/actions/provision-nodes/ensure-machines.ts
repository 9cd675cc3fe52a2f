import type { Context, ResolvedContext } from '../../context/context.ts'
import { terminateLaunched } from '../../context/destroy.ts'
import { allNodes, type ClusterNode, type ClusterNodes, idsOf } from '../../decisions/state/nodes.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { managedInstances } from '../../platform/aws/managed-nodes.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { awaitRunning, type LaunchSettings, launchMachines } from './launch-machines.ts'
import { startStopped } from './switch-machines.ts'

/**
 * Launches missing machines, starts stopped ones, and replaces, once, those that never register with SSM.
 * @returns all machines of the cluster, running
 * @throws UserError as `launchMachines` does, or when machines are not running in time
 */
export async function ensureMachines(
  context: ResolvedContext,
  launch: LaunchSettings,
): Promise<ClusterNodes> {
  const launched = await launchMachines(context, launch)
  if (allNodes(launch.choice.existing).length) await startStopped(context)
  const running = await awaitRunning(context)
  if (!(await terminateUnregistered(context, running, launched))) return running
  await launchMachines(context, launch)
  return await awaitRunning(context)
}

// SSM agents register 30 s to 6 minutes after the launch; about one machine in 200 never does.
const REGISTRATION_SECONDS = 480

/**
 * Terminates machines that don't register with SSM in time, so that another launch replaces them. An older machine is kept, whatever
 * the state of its agent: it may be an etcd member, or have volumes.
 * @param launched ids of the machines that this invocation has launched
 * @returns whether any were terminated
 */
async function terminateUnregistered(
  context: Context,
  nodes: ClusterNodes,
  launched: readonly string[],
): Promise<boolean> {
  const unregistered = await findUnregistered(context, allNodes(nodes))
  if (!unregistered.length) return false
  const late = await awaitRegistration(context, unregistered)
  // When no machine registers, the cause is the network or the image, and replacements would not help.
  if (unregistered.length > 1 && late.length === unregistered.length) return false
  const replaced = await terminateLaunched(context, late, launched)
  if (replaced.length)
    context.log.warning(
      `${listNodes(replaced)}: the SSM agent has not registered since launch, so the machine is being replaced`,
    )
  return replaced.length > 0
}

/** The machines that have not registered at the deadline. */
async function awaitRegistration(context: Context, nodes: readonly ClusterNode[]): Promise<ClusterNode[]> {
  const { spec } = context
  return await waitFor<ClusterNode[]>({
    ...context,
    ...currentCloud().slowPolling,
    what: 'SSM registration of new machines',
    // The other half of the timeout is for replacement machines.
    withinSeconds: Math.min(REGISTRATION_SECONDS, spec.timeout / 2),
    next: 'They are replaced.',
    probe: async (secondsLeft) => {
      const missing = await findUnregistered(context, nodes)
      if (!missing.length || !secondsLeft) return { done: missing }
      return { notYet: listNodes(missing) }
    },
  })
}

async function findUnregistered({ aws }: Context, nodes: readonly ClusterNode[]): Promise<ClusterNode[]> {
  const shown = await managedInstances(aws.ssm, idsOf(nodes))
  return nodes.filter(({ instanceId }) => !shown.has(instanceId))
}
