import { systemClock } from './clock.ts'
import { messageOf, UserError } from './errors.ts'

// The one policy for requests to the internet. Nodes have the same in platform/nodes/lib/retry.sh.

/** The pauses between six attempts. */
export const PAUSES_SECONDS = [1, 2, 4, 8, 16] as const
/** GitHub's secondary rate limits ask for a minute. */
const MAX_RETRY_AFTER_SECONDS = 60

/** The server is busy or out of order, and may be back soon. */
class UnavailableError extends Error {
  readonly retryAfterSeconds: number

  constructor(status: number, retryAfterSeconds: number) {
    super(`the server returned ${status}`)
    this.retryAfterSeconds = retryAfterSeconds
  }
}

/**
 * @param retryAfter the header: seconds, or a date
 * @throws an error that `retryRequest` retries, for the statuses 408, 429 and 5xx
 */
export function assertAvailable(status: number, retryAfter = ''): void {
  if (status !== 408 && status !== 429 && status < 500) return
  const seconds = /^\d+$/.test(retryAfter)
    ? Number(retryAfter)
    : Math.ceil((Date.parse(retryAfter) - systemClock.now()) / 1000)
  throw new UnavailableError(status, seconds || 0)
}

export interface RetryOptions {
  /** Gets a line before each pause. */
  readonly log?: ((line: string) => void) | undefined
  readonly signal?: AbortSignal | undefined
  /** Whether the failed attempt got further than all before it. Then the count begins again. */
  readonly hasProgressed?: () => Promise<boolean>
}

/**
 * Repeats a request until it succeeds: six times in half a minute, or in up to five minutes if the server sends Retry-After.
 * @param name the request's name in the log, usually its URL
 * @param attempt must be safe to repeat
 * @throws a UserError of `attempt`, and the reason of `signal`, at once; else an Error with the last cause
 */
export async function retryRequest<T>(
  name: string,
  attempt: () => Promise<T>,
  { log, signal, hasProgressed }: RetryOptions = {},
): Promise<T> {
  for (let failures = 0; ; failures++) {
    try {
      return await attempt()
    } catch (error) {
      signal?.throwIfAborted()
      if (error instanceof UserError) throw error
      if (await hasProgressed?.()) failures = 0
      const pause = PAUSES_SECONDS[failures]
      if (pause === undefined)
        throw new Error(`${describeCause(error)} (${failures + 1} attempts)`, { cause: error })
      const asked = error instanceof UnavailableError ? error.retryAfterSeconds : 0
      const seconds = Math.max(pause, Math.min(asked, MAX_RETRY_AFTER_SECONDS))
      log?.(`${name}: ${describeCause(error)}; retrying in ${seconds} s`)
      await systemClock.sleep(seconds * 1000, signal)
    }
  }
}

/** Why a request failed. Node.js has no message if a host has several addresses, and only "aborted" if a response breaks off. */
export function describeCause(error: unknown): string {
  const { errors, message } = (error ?? {}) as Partial<AggregateError>
  if (errors?.length) return errors.map(messageOf).join(', ')
  if (message === 'aborted') return 'the connection was closed in the middle of the response'
  return message ?? String(error)
}
