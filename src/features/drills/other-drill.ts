import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { answers, queryNodes } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { allNodes, type ClusterNode } from '../../decisions/state/nodes.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { mayBeRunning, processMark } from '../../runtime/process-mark.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { restorePower, waitForRecovery } from './wait-for-recovery.ts'
import { type FoundDrill, findDrill, KEEP_SECONDS, stopWriter } from './writer-scripts.ts'

interface OtherDrill extends FoundDrill {
  /** The server that writes. */
  readonly node: ClusterNode
}

/**
 * Waits until no other run has a drill on this cluster. The writer of a drill whose run was killed is stopped.
 * @returns whether there was a drill
 * @throws UserError that names the run, at once or after the timeout, as `on-busy` says
 */
export async function awaitOtherDrill(context: CheckContext): Promise<boolean> {
  const { onBusy, timeout } = context.whenBusy
  const seen = new Map<string, number>()
  const killed = await waitFor({
    ...context,
    what: `another run’s drill on ${context.cluster}`,
    // A killed run still counts as running for KEEP_SECONDS.
    withinSeconds: onBusy === 'wait' ? Math.max(timeout, KEEP_SECONDS) : 2 * KEEP_SECONDS,
    next: 'Wait for that run to end, or cancel it.',
    probe: async () => {
      const drill = await findOtherDrill(context)
      if (!drill || hasEnded(drill)) return { done: drill }
      const before = seen.get(drill.run) ?? drill.until
      seen.set(drill.run, drill.until)
      // Only a run that is alive extends its deadline.
      if (onBusy === 'fail' && drill.until > before) throw isBusy(context, drill)
      return { notYet: describe(drill) }
    },
  })
  if (killed) await stopKilled(context, killed)
  return killed !== undefined || seen.size > 0
}

async function findOtherDrill(context: CheckContext): Promise<OtherDrill | undefined> {
  const { servers } = await context.nodes()
  const found = answers(await queryNodes(context, findDrill(), servers)).filter(({ answer }) => answer.run)
  const drills = found.map(({ node, answer }) => ({ ...answer, node }))
  return drills.find((drill) => !hasEnded(drill)) ?? drills.find(({ stopped }) => !stopped)
}

/** Whether a drill's writer is no longer needed. This process runs one drill at a time, and is about to start the next one. */
const hasEnded = ({ holder, until, now }: FoundDrill) =>
  now >= until ||
  (holder !== null &&
    (!mayBeRunning(holder.process) || (holder.process !== '' && holder.process === processMark())))

const describe = ({ holder }: FoundDrill) =>
  `${holder?.by || 'another run'} is running ${holder?.change ?? 'drills'}`

const isBusy = ({ cluster }: CheckContext, drill: FoundDrill) =>
  new UserError(`${cluster} is in use by another run: ${describe(drill)}`, {
    code: 'cluster-busy',
    hint: 'Wait for that run or cancel it, or set on-busy: wait.',
  })

async function stopKilled(context: CheckContext, { run, holder, node }: OtherDrill): Promise<void> {
  const [result] = await queryNodes(context, stopWriter(run, 0), [node])
  const what = `the ${holder?.change ?? 'drill'} of ${holder?.by || 'another run'}`
  context.log.warning(
    result && 'reason' in result
      ? `${what} was interrupted, and its test data could not be deleted: ${firstLineOf(result.reason)}`
      : `${what} was interrupted. Its test writes have now been stopped`,
  )
}

/**
 * Starts machines that a drill stopped and could not start again because its run was killed. This comes before the checks, so that
 * they see the cluster as it was before the drill.
 * @throws UserError if the drill is still running, see {@link awaitOtherDrill}
 */
export async function healKilledDrill(context: CheckContext): Promise<void> {
  if (!(await findVictims(context)).length) return
  await awaitOtherDrill(context)
  const victims = await findVictims(context)
  if (!victims.length) return
  for (const { name, state } of victims)
    context.log.warning(`starting ${name}, which an interrupted drill left ${state}`)
  await restorePower(context, victims)
  await waitForRecovery(context)
  // Without an API, what the drill had created could not be deleted.
  await awaitOtherDrill(context)
}

async function findVictims(context: CheckContext): Promise<ClusterNode[]> {
  return allNodes(await context.nodes()).filter(({ underDrill }) => underDrill)
}
