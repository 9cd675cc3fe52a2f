import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { fail, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { firstLineOf, hintOf, UserError } from '../../runtime/errors.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import type { StatefulWorkload } from '../diagnosis/stateful.ts'
import type { Drill } from './drill.ts'
import { evaluateTraffic } from './evaluate-traffic.ts'
import { awaitReadyPods, observeWorkloads } from './find-application.ts'
import { type Attempt, chooseNextVictim, judgeAttempts } from './judge-attempts.ts'
import { failIfAwsTrouble } from './not-verified.ts'
import { awaitOtherDrill } from './other-drill.ts'
import { failIfRefused } from './run-safely.ts'
import type { TrafficOptions } from './traffic-inputs.ts'
import { waitForStartingServers } from './wait-for-recovery.ts'

/** A replica may have to copy its data after its node has returned. */
const CATCH_UP_SECONDS = 300

interface DrillOptions {
  /** Seconds. */
  readonly longestWriteGap: number
  readonly traffic?: TrafficOptions | undefined
  /** Looks up the node that the user has named, if any. */
  findVictim(): Promise<string | undefined>
  /** The nodes whose loss the application has survived in this run's earlier drills. */
  readonly survived: readonly string[]
}

/**
 * Runs a drill. With a probe, it is repeated for each node with a stateful pod until it fails, because any of these pods may be the
 * primary. A drill that can't run is a result, never an exception.
 */
export async function runDrill(context: CheckContext, drill: Drill, options: DrillOptions): Promise<Verdict> {
  const attempts: Attempt[] = []
  try {
    const candidates = (drill.candidates?.(await context.nodes()) ?? []).map(({ name }) => name)
    const named = await options.findVictim()
    let victim = candidates.find((name) => name === named)
    const untried = victim ? [] : candidates.filter((name) => !options.survived.includes(name))
    do {
      const attempt = await runOnce({ ...context, victim }, drill, options)
      attempts.push(attempt)
      victim = chooseNextVictim(untried, attempts)
      if (victim) await awaitCatchUp(context, attempt.stateful, victim)
    } while (victim)
  } catch (error) {
    context.signal.throwIfAborted()
    const verdict =
      failIfAwsTrouble(error) ??
      failIfRefused(error) ??
      fail('could-not-run', `could not run: ${firstLineOf(error)}`, hintOf(error) ?? 'Read the log above.')
    attempts.push({ verdict, application: undefined, stateful: [], servers: [] })
  }
  return judgeAttempts(attempts)
}

async function runOnce(
  context: CheckContext,
  drill: Drill,
  { longestWriteGap, traffic }: DrillOptions,
): Promise<Attempt> {
  // A drill chooses its machines by the state of the cluster, which another run's drill would distort.
  await awaitOtherDrill(context)
  await waitForStartingServers(context)
  const probing = { ...context, probe: traffic?.probe, longestProbeGap: traffic?.limits.probeGap }
  const { application, stateful } = await observeWorkloads(probing)
  const servers = (await context.nodes()).servers.map(({ name }) => name)
  const measured = await drill.run({ ...probing, application }, longestWriteGap)
  const verdict = measured.traffic
    ? evaluateTraffic(measured, measured.traffic, traffic?.limits ?? {})
    : measured
  return { verdict, application, stateful, servers }
}

/** To lose a replica while another is still missing would test two losses at once. @throws UserError at the deadline */
async function awaitCatchUp(
  context: CheckContext,
  stateful: readonly StatefulWorkload[],
  victim: string,
): Promise<void> {
  const held = stateful.filter(({ pods }) => pods.some(({ node }) => node === victim))
  context.log.info(`next is ${victim}, which holds a pod of ${listNames(held.map(({ owner }) => owner))}`)
  const { servers } = await context.nodes()
  const missing = await awaitReadyPods(context, servers.slice(0, 1), held, CATCH_UP_SECONDS)
  if (missing)
    throw new UserError(`pods of ${missing} are still not ready after ${CATCH_UP_SECONDS} s`, {
      code: 'pods-not-back',
    })
}
