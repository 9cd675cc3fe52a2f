import type { Context } from '../../context/context.ts'
import type { Phases } from '../../context/phase.ts'
import { isIsolated } from '../../decisions/settings/backups.ts'
import { proveBackups } from '../../features/backups/phases/take-backup.ts'
import { createServicePool, reportReady } from '../../features/local/phases/on-runner.ts'
import { checkCilium } from '../../phases/cilium/check-cilium.ts'
import { afterJoins } from '../../phases/cluster.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import type { Work } from '../frame/operation.ts'
import { awaitSystemPods } from './await-system.ts'
import type { UpPlan } from './plan-up.ts'

interface Start extends Pick<UpPlan, 'withImages'> {
  /** Whether this job has started the cluster. In an older one, the user may have deleted our address pool. */
  readonly isNew: boolean
  /** Whether it waits for kube-system. */
  readonly waits: boolean
  /** Connects the job's next steps to the API. */
  readonly connect: (context: Context) => Promise<unknown>
}

/**
 * What `up` and install-cilium do after their own phases, so that the user's next step can install an application. Each phase sees from
 * the cluster's settings and state whether it has work.
 */
export function finishStart(
  before: Phases,
  { withImages, isNew, waits, connect }: Start,
  io: ActionIo,
): Work {
  const { isOnThisMachine, endsWithJob } = currentCloud()
  let missing: string[] | undefined
  async function prepareWorkloads(context: Context): Promise<void> {
    if (isIsolated(context.spec)) return
    if (isOnThisMachine && isNew) await createServicePool(context)
    const [, late] = await runTogether(context, [
      (own) => checkCilium(own, isNew),
      (own) => (waits ? awaitSystemPods(own, isOnThisMachine ? 'all' : 'dns') : undefined),
    ])
    missing = late
  }
  return {
    phases: [...withImages([...before, afterJoins]), proveBackups, prepareWorkloads, connect],
    startsRecording: true,
    ...(endsWithJob && !io.isWholeJob && { onSuccess: (context) => reportReady(context, missing) }),
  }
}
