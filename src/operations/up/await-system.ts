import type { Context } from '../../context/context.ts'
import { secondsToProbe } from '../../phases/nodes/await-nodes.ts'
import { awaitSystem } from '../../platform/nodes/system-scripts.ts'
import { shorten } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'

const SYSTEM_SECONDS = 180

/**
 * Waits until DNS answers, and with `all` for the ingress controller and the rest of kube-system. The checks of `profile: quick` end before that,
 * and the user's next step needs it. Only warns at the deadline, because the checks give the verdict.
 * @returns what is still missing
 */
export async function awaitSystemPods(context: Context, scope: 'dns' | 'all'): Promise<string[]> {
  const seed = (await context.nodes()).servers.find(({ state }) => state === 'running')
  if (!seed) return []
  const what = scope === 'dns' ? 'the cluster’s DNS' : 'kube-system'
  return waitFor({
    ...context,
    what,
    withinSeconds: SYSTEM_SECONDS,
    next: `Run ${thisStep()} again.`,
    probe: async (secondsLeft) => {
      const script = awaitSystem({
        scope,
        withinSeconds: secondsToProbe(secondsLeft),
        explains: !secondsLeft,
      })
      const [outcome] = await context.runner.run(script, [seed])
      const { missing, causes } = outcome?.ok
        ? outcome.answer
        : { missing: [`a response from ${seed.name}`], causes: [] }
      if (missing.length && secondsLeft) return { notYet: shorten(missing, 3) }
      if (missing.length)
        context.log.warning(
          [
            `${what} is not ready after ${SYSTEM_SECONDS} s. Still missing: ${missing.join(', ')}`,
            ...causes,
          ].join('\n  '),
        )
      return { done: missing }
    },
  })
}
