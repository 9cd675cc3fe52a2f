import type { OpenedContext } from '../../context/context.ts'
import { askServers } from '../../context/running-versions.ts'
import { addonChecksums } from '../../platform/nodes/manifest-scripts.ts'
import { matchesAddons } from '../values/manifests.ts'

/** Whether the cluster has the manifests of this run; undefined if no server tells. */
export async function compareManifests(context: OpenedContext): Promise<boolean | undefined> {
  const [checksums = {}] = await askServers(context, await context.nodes(), addonChecksums())
  return Object.keys(checksums).length ? matchesAddons(context.spec.manifests, checksums) : undefined
}
