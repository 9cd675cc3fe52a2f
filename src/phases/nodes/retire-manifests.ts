import type { Context } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { moveAppliedManifests } from '../../platform/nodes/system-scripts.ts'

/**
 * Keeps RKE2 from applying the manifests of the cluster's creation again at the next start of a server, which would undo changes made with kubectl.
 * Only warns of a server that fails, as a restart may be what that server needs.
 */
export async function retireManifests(
  { runner, spec, log }: Context,
  servers: readonly ClusterNode[],
): Promise<void> {
  const running = servers.filter(({ state }) => state === 'running')
  for (const outcome of await runner.run(moveAppliedManifests(Object.keys(spec.manifests)), running)) {
    if (outcome.ok) continue
    const cause = outcome.output.trim().split('\n').at(-1) || outcome.reason
    log.warning(
      `could not check the manifests on ${outcome.node.name} (${cause}). At its next start, RKE2 applies the files in /var/lib/rancher/rke2/server/manifests again. If you changed their objects with kubectl, check them afterwards`,
    )
  }
}
