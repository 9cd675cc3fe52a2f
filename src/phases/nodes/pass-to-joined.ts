import type { ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { updateHealthChecks } from '../balancer/health-checks.ts'
import { probeServers } from './await-nodes.ts'

/**
 * Lets the load balancer know which servers work. An AWS load balancer finds out by itself, so only its health checks are updated. A pair gets the current
 * servers, without those that are still joining: their port 9345 is open long before other nodes can join through it. A stopped server
 * stays, since connections to it fail over.
 */
export async function passToJoined(context: ResolvedContext): Promise<void> {
  const balancer = await context.balancer()
  if (!balancer) return
  if (!balancer.passTo) return await updateHealthChecks(context, balancer)
  const { servers } = await context.nodes()
  const statuses = await probeServers(context, servers)
  const joining = statuses.filter(({ status }) => !status.voter).map(({ node }) => node.name)
  const joined = servers.filter(({ name }) => !joining.includes(name))
  await balancer.passTo(
    { ...context, cluster: context.spec.clusterName, tags: await ownerTags(context) },
    joined,
  )
}
