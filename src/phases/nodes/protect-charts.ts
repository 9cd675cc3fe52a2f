import type { Context } from '../../context/context.ts'
import { chartsWithPolicy, failurePolicy } from '../../decisions/rke2/failure-policy.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { chartPolicy } from '../../platform/nodes/cilium-scripts.ts'
import { failureOf } from '../../platform/nodes/node-failure.ts'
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
