import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import type { Placement } from '../../decisions/placement/placement.ts'
import {
  missingWorkloads,
  type ReadyWorkloads,
  readyWorkloads,
} from '../../decisions/placement/ready-workloads.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { UserError } from '../../runtime/errors.ts'
import { shorten } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { probePlacement, readPlacement } from './read-placement.ts'

/** The workloads that are ready now, for `awaitWorkloads`. @param seed a server whose API is ready */
export const readWorkloads = async (context: Context, seed: ClusterNode): Promise<ReadyWorkloads> =>
  readyWorkloads(await readPlacement(context, seed))

/**
 * Waits until the workloads that were ready before are ready again.
 * @param after what has happened since, as a noun phrase: "the restart of a-agent-1"
 * @param advice a sentence that is added to the hint
 * @throws UserError with their names after `timeout`
 */
export function awaitWorkloads(
  context: Context,
  before: ReadyWorkloads,
  { seed, after, advice = '' }: { seed: ClusterNode; after: string; advice?: string },
): Promise<Placement> {
  return awaitWithinTimeout(context, {
    what: `the workloads that were ready before ${after}`,
    probe: async (_, own) => {
      const read = await probePlacement(own, seed)
      const missing = 'done' in read ? missingWorkloads(before, read.done) : []
      return missing.length ? { notYet: shorten(missing, 10) } : read
    },
    timeoutError: (missing) =>
      new UserError(`workloads are still not ready ${context.spec.timeout} s after ${after}: ${missing}`, {
        code: 'workloads-not-ready',
        hint: `kubectl describe pod shows why a pod is not ready. Fix these workloads, then run ${thisStep()} again.${advice && ` ${advice}`}`,
      }),
  })
}
