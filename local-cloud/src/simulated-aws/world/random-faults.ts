import type { CallFault } from './fault.ts'
import { randomOf } from './random.ts'

/** Calls of an operation are grouped into windows of eight. */
const WINDOW = 8
/** Share of windows with a burst: AWS's throttling and outages hit calls in a row. */
const BURSTS = 0.75
/** An SDK's retries get through three failures in a row. */
const LONGEST_BURST = 3
/** Share of windows in which every call fails. No SDK's retries get through that. */
const OUTAGES = 0.005

/**
 * The random fault for the nth call (from 0) of an operation, out of those that apply. Each operation has its
 * own sequence, so the result doesn't depend on the order in which concurrent calls arrive.
 */
export function randomFault(
  seed: number,
  { operation, nth }: { operation: string; nth: number },
  possible: readonly CallFault[],
): CallFault | undefined {
  const { from, to } = burstOf(`${seed} ${operation} ${Math.floor(nth / WINDOW)}`)
  if (nth % WINDOW < from || nth % WINDOW >= to) return undefined
  const random = randomOf(`${seed} ${operation} call ${nth}`)
  return possible[Math.floor(random() * possible.length)]
}

/** The calls of a window that fail. A burst never includes the last call, so two bursts are never adjacent. */
function burstOf(key: string): { from: number; to: number } {
  const random = randomOf(key)
  const drawn = random()
  if (drawn < OUTAGES) return { from: 0, to: WINDOW }
  if (drawn > OUTAGES + BURSTS) return { from: 0, to: 0 }
  const length = 1 + Math.floor(random() * LONGEST_BURST)
  const from = Math.floor(random() * (WINDOW - length))
  return { from, to: from + length }
}
