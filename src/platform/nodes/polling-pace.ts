// AWS does not publish the rate of ListCommandInvocations, and has throttled parallel polls of one a second (aws/aws-rfdk#1723).
const INTERVAL_MS = 200
// The first polls of a verification's scripts don't wait.
const BURST = 20

const nextTurns = new WeakMap<object, number>()

/** Takes a turn among all commands that this client waits for, which share five polls a second. @returns milliseconds until that turn */
export function takeTurn(client: object, now: number): number {
  const turn = Math.max(nextTurns.get(client) ?? -Infinity, now - (BURST - 1) * INTERVAL_MS)
  nextTurns.set(client, turn + INTERVAL_MS)
  return Math.max(0, turn - now)
}
