import type { Context } from '../../context/context.ts'
import { reportReady } from '../../features/local/phases/on-runner.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import type { Work } from '../frame/operation.ts'
import { awaitSystemPods } from './await-system.ts'

/**
 * What `up` and install-cilium share, because the user's own steps follow them.
 * @returns the wait for kube-system, and the part of the step's work that reports its result
 */
export function lastStep(
  io: ActionIo,
  { verifies }: { verifies: boolean },
): {
  awaitSystem: (context: Context) => Promise<void>
  ending: Omit<Work, 'phases'>
} {
  const { isOnThisMachine, endsWithJob } = currentCloud()
  let missing: string[] | undefined
  return {
    async awaitSystem(context) {
      missing = await awaitSystemPods(context, isOnThisMachine ? 'all' : 'dns')
    },
    ending: {
      startsRecording: true,
      ...(endsWithJob &&
        !io.isWholeJob && { onSuccess: (context) => reportReady(context, { missing, verifies }) }),
    },
  }
}
