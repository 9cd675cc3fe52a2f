import type { Clock } from '../../runtime/clock.ts'
import { firstLineOf, messageOf } from '../../runtime/errors.ts'
import { silentLog } from '../../runtime/log.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { type Probe, type Wait, waitFor } from '../../runtime/wait-for.ts'
import { isRetryable } from './errors.ts'

/**
 * Repeats a call while it fails with an error that `shouldRetry` accepts. Any other error is thrown at once.
 * @param call must be safe to repeat
 * @param describe says what is missing; default is the message of the error
 * @throws UserError if it still fails at the deadline
 */
export function retry<T>(
  wait: Omit<Wait<T>, 'probe'>,
  shouldRetry: (error: unknown) => boolean,
  call: () => Promise<T>,
  describe: (error: unknown) => string = messageOf,
): Promise<T> {
  return waitFor({
    ...wait,
    probe: async () => {
      try {
        return { done: await call() }
      } catch (error) {
        if (!shouldRetry(error)) throw error
        return { notYet: describe(error) }
      }
    },
  })
}

// How long to retry after the SDK has given up.
const OUTAGE_SECONDS = 60

/**
 * Retries an AWS call during a short outage.
 * @param what describes the call in the error message
 * @param call must be safe to repeat
 * @throws UserError if it keeps failing; any error that a retry can't fix is thrown at once
 */
export function retryOutage<T>(
  { clock, signal }: { clock: Clock; signal: AbortSignal },
  what: string,
  call: () => Promise<T>,
  shouldRetry = isRetryable,
): Promise<T> {
  const next = `Run ${thisStep()} again when AWS is available.`
  return retry(
    { what, next, clock, signal, withinSeconds: OUTAGE_SECONDS, log: silentLog },
    shouldRetry,
    call,
  )
}

/** A probe for which throttling and outages of AWS mean "not yet": they must not end a long wait whose failure would undo work. */
export const despiteOutages =
  <T>(probe: Wait<T>['probe']) =>
  (secondsLeft: number): Promise<Probe<T>> =>
    probe(secondsLeft).catch((error: unknown) => {
      if (!isRetryable(error)) throw error
      return { notYet: firstLineOf(error) }
    })
