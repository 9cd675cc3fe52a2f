import type { CheckContext } from '../checks/probes/check-context.ts'
import { fail, type Verdict } from '../checks/verdict/check.ts'
import type { ClusterNode } from '../cluster/state/nodes.ts'
import { describeError } from '../kit/errors.ts'
import { saveSnapshot } from './save-snapshot.ts'
import { type WhileOptions, type Writing, whileWriting } from './while-writing.ts'

interface Outcome {
  /** Nothing was broken. */
  readonly notStarted?: Verdict
  /** Why the drill ended early. */
  readonly error?: string
}

/**
 * The common part of all drills with servers: takes a snapshot of etcd, then sends requests while `measure` breaks something and
 * repairs it.
 * @param writer a server that stays
 */
export async function runSafely(
  context: CheckContext,
  writer: ClusterNode,
  options: Pick<WhileOptions, 'course' | 'victims'>,
  measure: (writing: Writing) => Promise<void>,
): Promise<Outcome> {
  let isStarted = false
  try {
    await saveSnapshot(context, writer)
    const balancer = await context.balancer()
    await whileWriting(context, writer, { balancer, ...options }, (writing) => {
      isStarted = true
      return measure(writing)
    })
    return {}
  } catch (error) {
    context.signal.throwIfAborted()
    const reason = describeError(error)
    if (isStarted) return { error: reason }
    return {
      notStarted: fail(`not started: ${reason}`, 'Nothing was broken. Solve this, and run the drill again.'),
    }
  }
}
