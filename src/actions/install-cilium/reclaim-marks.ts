import type { Context } from '../../context/context.ts'
import { mayRetain } from '../../decisions/state/retention.ts'
import { describeFailure } from '../../platform/nodes/outcome.ts'
import { installVolumeMarks } from '../../platform/nodes/volume-marks.ts'

/** Only Kubernetes knows a volume's reclaim policy, and an expired cluster is off when a sweep asks. A failure is only a warning, as the volumes then stay. */
export async function ensureReclaimMarks({ log, nodes, runner, spec }: Context): Promise<void> {
  if (spec.storage !== 'ebs' || !mayRetain(spec.clusterName)) return
  const servers = (await nodes()).servers.filter(({ state }) => state === 'running')
  for (const outcome of await runner.run(installVolumeMarks(spec.clusterName), servers))
    if (!outcome.ok)
      log.warning(
        `${outcome.node.name} won’t note the reclaim policies of volumes, so they may outlive the cluster: ${describeFailure(outcome)}`,
      )
}
