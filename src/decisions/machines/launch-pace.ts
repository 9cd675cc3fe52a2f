import type { CallRate } from './call-rates.ts'

/**
 * EC2's token bucket for launched instances, per account and region: 1,000, refilled with 2 per second ("Request throttling for the
 * Amazon EC2 API"). A fifth of the refill is left to other launches of the account.
 */
const INSTANCES = { capacity: 1000, refill: 1.6 }

/** The delay before each launch, in seconds. Retries don't count, since only launched instances take tokens. */
export function launchDelays(counts: readonly number[]): number[] {
  let pace: CallPace | undefined
  const delays: number[] = []
  for (const count of counts) {
    const turn = nextCall(pace, 0, INSTANCES, count)
    pace = turn.pace
    delays.push(turn.wait)
  }
  return delays
}

/** A token bucket with `left` tokens at the second `at`. Below zero, waiting calls have reserved tokens. */
export interface CallPace {
  readonly left: number
  readonly at: number
}

/** @returns how many seconds the next call must wait, and the pace after it */
export function nextCall(
  before: CallPace | undefined,
  at: number,
  { capacity, refill }: Omit<CallRate, 'name'>,
  tokens = 1,
): { wait: number; pace: CallPace } {
  const refilled = before ? before.left + (at - before.at) * refill : capacity
  const left = Math.min(capacity, refilled) - tokens
  return { wait: Math.max(0, -left / refill), pace: { left, at } }
}
