import { isNotFound } from '../platform/aws/errors.ts'
import { retry } from '../platform/aws/retry.ts'
import { DeadlineError, type NodeRunner } from '../platform/nodes/node-runner.ts'
import { countdown } from '../runtime/countdown.ts'
import { thisStep } from '../runtime/next-step.ts'
import { type Polling, type Probe, type Wait, waitFor } from '../runtime/wait-for.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'
import type { Context } from './context.ts'

// AWS recommends retries for up to a minute (EC2 API, eventual consistency); half as much again to be safe.
const CONSISTENCY_SECONDS = 90

// Extra time for the last probe, which begins at the timeout.
const LAST_PROBE_SECONDS = 15

interface TimedWait<T, Own> extends Pick<Wait<T>, 'what' | 'timeoutError'>, Polling {
  /** @param own a context whose runner cancels a script that outlasts the timeout. A script that must not be interrupted uses the outer context. */
  probe: (secondsLeft: number, own: Own) => Promise<Probe<T>>
  next?: string
}

/** Waits for at most the setting `timeout`, and 15 s for a last probe. @throws as `waitFor` */
export function awaitWithinTimeout<
  T,
  Own extends Context<Pick<ClusterSpec, 'clusterName' | 'timeout'>> = Context,
>(context: Own, { probe, ...wait }: TimedWait<T, Own>): Promise<T> {
  const { clock, spec } = context
  let secondsForScripts = countdown(clock, spec.timeout + LAST_PROBE_SECONDS)
  const runner: NodeRunner = {
    run: (script, nodes, signal) =>
      context.runner.run(
        {
          ...script,
          deadline: Math.min(clock.now() + secondsForScripts() * 1000, script.deadline ?? Infinity),
        },
        nodes,
        signal,
      ),
  }
  let last: Probe<T> | undefined
  let isOver = false
  return waitFor({
    ...context,
    withinSeconds: spec.timeout,
    next: `Run ${thisStep()} again, with a longer timeout.`,
    ...wait,
    probe: async (secondsLeft) => {
      if (last && isOver) return last
      // A run that has slept past the deadline still gets its last probe.
      if (!secondsForScripts()) secondsForScripts = countdown(clock, LAST_PROBE_SECONDS)
      try {
        last = await probe(secondsLeft, { ...context, runner })
      } catch (error) {
        if (!(error instanceof DeadlineError)) throw error
        isOver = true
        last ??= { notYet: error.message }
      }
      return last
    },
  })
}

/** Thrown by `work` when a new resource is missing from a list, a case in which AWS itself reports no error. */
export class NotListedError extends Error {
  override message = 'AWS does not list everything yet'
}

/**
 * Retries work on newly created resources as long as AWS doesn't know one of them yet.
 * @param work idempotent, also after it failed halfway
 * @throws UserError when a resource stays unknown; any other error of `work` at once
 */
export function retryUntilVisible<T>(
  context: Pick<Context, 'clock' | 'log' | 'signal'>,
  what: string,
  work: () => Promise<T>,
): Promise<T> {
  const wait = {
    ...context,
    what: `AWS to recognize ${what}`,
    withinSeconds: CONSISTENCY_SECONDS,
    next: `Run ${thisStep()} again to resume.`,
  }
  return retry(wait, (error) => error instanceof NotListedError || isNotFound(error), work)
}
