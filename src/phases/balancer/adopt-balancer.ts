import type { ResolvedContext } from '../../context/context.ts'
import { readKubeconfig } from '../../context/progress.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { addServerName } from '../../platform/nodes/repair-scripts.ts'
import { awaitJoined } from '../nodes/await-nodes.ts'
import { ensureLivingServers } from '../nodes/redirect-nodes.ts'
import { storeKubeconfig } from '../nodes/store-kubeconfig.ts'

/**
 * A load balancer that replaces a deleted one has another name. This gives it to the nodes, and to the servers' certificates, one server at a
 * time. The kubeconfig comes last, so that the next run sees whether this has ended.
 */
export async function adoptBalancer(
  context: ResolvedContext,
  host: string,
  servers: readonly ClusterNode[],
): Promise<void> {
  const { changes, log, runner } = context
  if (changes.progress !== 'started') return
  const stored = await readKubeconfig(context)
  if (stored?.includes(`https://${host}:`)) return
  if (stored)
    log.notice(
      `the load balancer is new, so RKE2 restarts on each server with its name, ${host}. Fetch the kubeconfig again`,
    )
  if (servers.length) await ensureLivingServers(context, servers)
  let started: ClusterNode | undefined
  for (const server of servers) {
    const [answer] = answersOf(await runner.run(addServerName(host), [server]))
    if (!answer?.isStarted) continue
    await awaitJoined(context, server)
    started = server
  }
  if (!started) return
  await storeKubeconfig(context, started, { replace: true })
}
