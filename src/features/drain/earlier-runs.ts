import type { Context, ResolvedContext } from '../../context/context.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { uncordonNodes } from './drain-node.ts'
import { describeEmptyVolumes, EMPTY_VOLUME_ADVICE, findEmptyVolumes } from './empty-volumes.ts'

// What a start looks for only in a cluster that has run before.

/** A single server has just answered. While it installs its charts, it may be too slow for another probe. */
const readyServerOf = async (context: Context, { servers }: ClusterNodes) =>
  (servers.length === 1 && servers[0]) || findReadyServer(context, servers)

/** A `scale` or `upgrade` that has stopped may have left a node cordoned. A new cluster has no stored settings, and no such node. */
export async function endCordons(context: ResolvedContext): Promise<void> {
  if (context.changes.stored === undefined) return
  await uncordonNodes(context, await readyServerOf(context, await context.nodes()))
}

/** A machine that replaces a lost one has its name, but not its volumes. The check `restore` says the same of a restored cluster. */
export async function warnAboutEmptyVolumes(context: ResolvedContext): Promise<void> {
  if (context.changes.stored === undefined) return
  const machines = await context.nodes()
  const volumes = await findEmptyVolumes(context, machines, await readyServerOf(context, machines))
  const text = describeEmptyVolumes(volumes)
  if (text) context.log.warning(volumes.found.length ? `${text}. ${EMPTY_VOLUME_ADVICE}` : text)
}
