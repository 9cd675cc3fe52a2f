import { startMachines } from '../../actions/provision-nodes/switch-machines.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { deleteSaveIfFailed } from '../../context/destroy.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { allNodes, type ClusterNodes, idsOf, nodeNamesOf } from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { confirmExpiry } from '../../phases/lifetime/ensure-expiry.ts'
import { awaitRegistered } from '../../phases/nodes/await-agents.ts'
import { awaitJoined } from '../../phases/nodes/await-nodes.ts'
import { awaitReady } from '../../phases/nodes/await-ready.ts'
import { secondsToProbe } from '../../phases/nodes/probe-pace.ts'
import { untagInstances } from '../../platform/aws/instance-power.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { runForEach } from '../../platform/nodes/run-together.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { awaitResumed, resumeNode } from './save-scripts.ts'
import { parseSaveId, type SaveRef } from './saved-cluster.ts'
import { findSaves } from './saves.ts'

/** The save that has stopped RKE2 on these machines, if any. */
const saveOf = (nodes: ClusterNodes): SaveRef | undefined =>
  parseSaveId(allNodes(nodes).find(({ saving }) => saving)?.saving)

/** Starts the cluster again after a save, wherever the save ended, unless it runs already. A save that can't become complete is deleted. */
export async function resumeOriginal(context: ResolvedContext, save: SaveRef): Promise<void> {
  const { aws, log, signal, spec } = context
  const nodes = await context.nodes()
  const all = allNodes(nodes)
  if (!all.length) return
  if (!saveOf(nodes)) return await discardFailed(context, save)
  log.info(`starting ${spec.clusterName} again`)
  await startMachines(context, all)
  await awaitReady(context, all, [])
  await confirmExpiry(context)
  const since = await resumeNodes(context, nodes, save.id)
  // Discard a failed save only now: until the original answers, the images may be all that is left of it.
  await discardFailed(context, save)
  try {
    await awaitNodesAndPods(context, nodes, since)
  } finally {
    // A pod that never starts must not block every later run.
    if (!signal.aborted)
      await untagInstances(aws.ec2, idsOf(all), tagKeys.saving).catch((error: unknown) =>
        log.warning(
          `the machines still have the tag ${tagKeys.saving}: ${firstLineOf(error)}. Other commands refuse ${spec.clusterName} until ${step('cluster')} has removed the tag`,
        ),
      )
  }
}

async function discardFailed(context: Context, ref: SaveRef): Promise<void> {
  try {
    const save = (await findSaves(context.aws, ref.name)).find(({ id }) => id === ref.id)
    if (save) await deleteSaveIfFailed(context.aws, save)
  } catch (error) {
    context.log.warning(`if ${ref.id} is incomplete, a sweep will delete it: ${firstLineOf(error)}`)
  }
}

/** Does nothing unless a save has left the cluster stopped. */
export async function undoInterruptedSave(context: ResolvedContext): Promise<void> {
  const save = saveOf(await context.nodes())
  if (!save) return
  context.log.warning(
    `${context.spec.clusterName} was stopped to be saved as ${save.name}, and that run was interrupted`,
  )
  await resumeOriginal(context, save)
}

/**
 * Lets RKE2 start on all machines at once after a save, as one server of three has no quorum, and waits for the servers.
 * @returns when the last pod was removed, in seconds since the epoch; 0 if some were not
 */
export async function resumeNodes(
  context: ResolvedContext,
  nodes: ClusterNodes,
  id: string,
): Promise<number> {
  const answers = answersOf(await context.runner.run(resumeNode(id), allNodes(nodes)))
  const times = answers.map(({ pausedAt }) => pausedAt)
  await runForEach(context, nodes.servers, (serverContext, server) => awaitJoined(serverContext, server))
  context.log.info('the API is ready')
  return times.includes(0) ? 0 : Math.max(...times)
}

/** Waits until each node has sent a heartbeat after `since`, and the pods that were ready before the save are ready again. */
export async function awaitNodesAndPods(
  context: ResolvedContext,
  nodes: ClusterNodes,
  since: number,
): Promise<void> {
  const { log } = context
  const { servers, agents } = nodes
  const names = nodeNamesOf(allNodes(nodes))
  if (agents.length) await awaitRegistered(context, agents)
  await awaitWithinTimeout(context, {
    what: 'nodes and pods',
    next: `To see why, run ${step('node-logs')}. If they are only slow, run ${thisStep()} again.`,
    probe: async (secondsLeft, { runner }) => {
      const script = awaitResumed({ names, since, withinSeconds: secondsToProbe(secondsLeft) })
      const [{ missing } = { missing: 'an answer' }] = answersOf(
        await runner.run(script, servers.slice(0, 1)),
      )
      return missing ? { notYet: missing } : { done: undefined }
    },
  })
  log.info('nodes and pods are ready again')
}
