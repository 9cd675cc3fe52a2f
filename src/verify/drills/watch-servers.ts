import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { groupedEvidence } from '../../runtime/name-ranges.ts'
import type { CheckContext } from '../checks/probes/check-context.ts'
import { answers, missingAnswers, queryNodes } from '../checks/probes/query-nodes.ts'
import { startWatch } from './probe-scripts.ts'

/**
 * Lets each server request its own API and etcd all the time. Warns about a server that does not answer even now, as one that `scale` is
 * about to repair.
 * @returns the servers that do it
 */
export async function watchServers(
  context: CheckContext,
  servers: readonly ClusterNode[],
): Promise<ClusterNode[]> {
  const results = await queryNodes(context, startWatch(), servers)
  const missing = groupedEvidence(missingAnswers(results))
  if (missing.length)
    context.log.warning(`the outages of these servers are not measured: ${missing.join('; ')}`)
  return answers(results).map(({ node }) => node)
}

/** Leaves out servers that were removed meanwhile: `scale` chooses again once its new machines have joined. Never throws. */
export async function stillInCluster(
  context: CheckContext,
  watched: readonly ClusterNode[],
): Promise<readonly ClusterNode[]> {
  if (!watched.length) return watched
  const { servers } = await context.nodes().catch(() => ({ servers: watched }))
  return watched.filter(({ instanceId }) => servers.some((one) => one.instanceId === instanceId))
}
