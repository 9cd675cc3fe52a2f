import type { Context } from '../../context/context.ts'
import { chartsWithPolicy, failurePolicy } from '../../decisions/rke2/failure-policy.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { chartPolicy } from '../../platform/nodes/cilium-scripts.ts'
import { failureOf } from '../../platform/nodes/node-failure.ts'
import { moveAppliedManifests } from '../../platform/nodes/system-scripts.ts'
import { throwAll, type UserError } from '../../runtime/errors.ts'

/**
 * Keeps RKE2 from uninstalling Cilium or the EBS driver when its chart fails. The first server whose API answers does it.
 * @param versions each version of RKE2 that a server runs, or will run before the next call
 * @throws UserError when no server could do it
 */
export async function protectCharts(
  { runner, spec }: Context,
  servers: readonly ClusterNode[],
  versions: readonly string[],
): Promise<void> {
  const script = chartPolicy({ objects: chartsWithPolicy(spec), policy: failurePolicy(versions) })
  const failures: UserError[] = []
  for (const server of servers) {
    const failed = (await runner.run(script, [server])).flatMap(failureOf)
    if (!failed.length) return
    failures.push(...failed)
  }
  throwAll(failures)
}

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
