import type { Context } from '../../context/context.ts'
import { type Crash, isNeeded, watchCrashes } from '../../decisions/failures/crash-loop.ts'
import { INGRESS_PORTS } from '../../decisions/settings/exposed-ports.ts'
import { secondsToProbe } from '../../phases/nodes/await-nodes.ts'
import { crashFailure } from '../../platform/nodes/node-failure.ts'
import { awaitSystem } from '../../platform/nodes/system-scripts.ts'
import { describeError } from '../../runtime/errors.ts'
import { shorten } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'

const SYSTEM_SECONDS = 180

/** Helm's last error for each missing Job, if `causes` lacks it: the last probe may come while a new Job has no log yet. */
function earlierHelmErrors(
  seen: readonly Crash[],
  missing: readonly string[],
  causes: readonly string[],
): string[] {
  return missing.flatMap((job) => {
    const error = seen.findLast(({ name, release }) => release && name === job)?.reason
    return error && !causes.some((cause) => cause.includes(error)) ? [`${job}: ${error}`] : []
  })
}

/**
 * Waits until DNS answers, and with `all` for the ingress controller and the rest of kube-system. The checks of `profile: quick` end before that,
 * and the user's next step needs it. Only warns at the deadline, because the checks give the verdict.
 * @returns what is still missing
 * @throws UserError as soon as something that the cluster or `expose` needs is certain to go on crashing
 */
export async function awaitSystemPods(context: Context, scope: 'dns' | 'all'): Promise<string[]> {
  const seed = (await context.nodes()).servers.find(({ state }) => state === 'running')
  if (!seed) return []
  const needsIngress = context.spec.expose.some((port) => INGRESS_PORTS.includes(port))
  const what =
    scope === 'all' ? 'kube-system' : `the cluster’s DNS${needsIngress ? ' or ingress controller' : ''}`
  const findCertain = watchCrashes()
  const ignored: string[] = []
  let crashes: readonly Crash[] = []
  const seen: Crash[] = []
  return waitFor({
    ...context,
    what,
    withinSeconds: SYSTEM_SECONDS,
    next: `Run ${thisStep()} again.`,
    probe: async (secondsLeft) => {
      const script = awaitSystem({
        scope,
        withinSeconds: secondsToProbe(secondsLeft, crashes),
        explains: !secondsLeft,
        needsIngress,
        ignored,
      })
      const [outcome] = await context.runner.run(script, [seed])
      const { missing, causes } = outcome?.ok
        ? outcome.answer
        : { missing: [`a response from ${seed.name}`], causes: [] }
      crashes = outcome?.ok ? outcome.answer.crashes : []
      seen.push(...crashes)
      for (const crash of findCertain(crashes)) {
        if (isNeeded(crash, needsIngress)) throw crashFailure(crash)
        context.log.warning(
          `${describeError(crashFailure(crash))} The cluster works without it, so the step goes on.`,
        )
        ignored.push(crash.name)
      }
      if (missing.length && secondsLeft) return { notYet: shorten(missing, 3) }
      if (missing.length)
        context.log.warning(
          [
            `${what} is not ready after ${SYSTEM_SECONDS} s. Still missing: ${missing.join(', ')}`,
            ...causes,
            ...earlierHelmErrors(seen, missing, causes),
          ].join('\n  '),
        )
      return { done: [...ignored, ...missing] }
    },
  })
}
