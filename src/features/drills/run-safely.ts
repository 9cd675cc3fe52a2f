import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { queryAnyNode } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { fail, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { permitSnapshot } from '../../context/destroy.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { describeError, UserError } from '../../runtime/errors.ts'
import { failIfAwsTrouble } from './not-verified.ts'
import { type Timeline, type Writing, whileWriting } from './while-writing.ts'

interface DrillSteps {
  /** Nodes that may be lost or cut off. */
  readonly victims: readonly ClusterNode[]
  measure(writing: Writing): Promise<void>
  /** @param error why the drill ended early */
  judge(error?: string): Verdict
}

/**
 * The common part of all drills with servers: takes a snapshot of etcd, then sends requests while `measure` breaks something and
 * repairs it.
 * @param writer a server that stays
 */
export async function runSafely(
  context: CheckContext,
  writer: ClusterNode,
  steps: DrillSteps,
): Promise<Verdict> {
  const timeline: Timeline = { events: [] }
  let isStarted = false
  let reason: string | undefined
  try {
    await saveSnapshot(context, writer)
    const balancer = await context.balancer()
    await whileWriting(context, writer, { balancer, timeline, victims: steps.victims }, (writing) => {
      isStarted = true
      return steps.measure(writing)
    })
  } catch (error) {
    context.signal.throwIfAborted()
    const trouble = failIfAwsTrouble(error)
    if (trouble) return { ...trouble, ...timeline }
    const refusal = failIfRefused(error)
    if (refusal) return refusal
    reason = describeError(error)
  }
  if (isStarted) return { ...steps.judge(reason), ...timeline }
  return fail(
    'not-started',
    `not started: ${reason}`,
    'Nothing was broken. Fix the error and run the drill again.',
  )
}

const REFUSALS = [
  'probe-unanswered',
  'service-headless',
  'victim-not-found',
  'victim-ambiguous',
  'victim-out-of-reach',
  'pods-not-back',
]

/** If the error kept the drill from testing the application, neither the application nor the cluster is known to have failed. */
export const failIfRefused = (error: unknown): Verdict | undefined =>
  error instanceof UserError && REFUSALS.includes(error.code ?? '')
    ? fail('not-started', `not started: ${error.message}`, error.hint ?? '', {
        application: 'untested',
        undecided: true,
      })
    : undefined

/** Every drill that stops etcd members begins with a snapshot, on a server that stays up. @throws UserError if it can't be saved */
async function saveSnapshot(context: CheckContext, server: ClusterNode): Promise<void> {
  const script = permitSnapshot('rke2-action-drill')
  await queryAnyNode(context, script, [server])
  context.log.info(`etcd snapshot saved on ${server.name}`)
}
