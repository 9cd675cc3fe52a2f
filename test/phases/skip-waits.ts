import { setImmediate, setTimeout } from 'node:timers/promises'
import { afterEach } from '@jest/globals'
import { systemClock } from '../../src/runtime/clock.ts'

/** At the end of a test, for a connection or process that it leaves open. */
const LAST_TURNS = 300

let stop: (() => Promise<void>) | undefined
afterEach(() => stop?.())

/**
 * Until the end of the test, `systemClock` and `Date.now` jump to the end of the next sleep whenever nothing else can go on. So waiting costs
 * nothing, and a busy machine makes no deadline pass.
 */
export function skipWaits(): void {
  if (stop) return
  const real = { now: Date.now, sleep: systemClock.sleep }
  const sleepers = new Set<{ until: number; wake(): void }>()
  let now = Date.now()
  let turnsLeft = Infinity
  Date.now = () => now
  systemClock.sleep = (milliseconds, signal) =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted()
      const abort = () => sleepers.delete(sleeper) && reject(signal?.reason)
      const wake = () => resolve(signal?.removeEventListener('abort', abort))
      const sleeper = { until: now + Math.ceil(milliseconds), wake }
      sleepers.add(sleeper)
      signal?.addEventListener('abort', abort, { once: true })
    })
  stop = async () => {
    stop = undefined
    // A request that nobody waits for must end first. If the end of its cloud made it fail, it would retry during a later test.
    turnsLeft = LAST_TURNS
    await running
    Date.now = real.now
    systemClock.sleep = real.sleep
  }

  function wakeSleepers(): void {
    for (const sleeper of sleepers) if (sleeper.until <= now && sleepers.delete(sleeper)) sleeper.wake()
  }

  async function run(): Promise<void> {
    let fewest = openResources()
    for (await setImmediate(); turnsLeft-- > 0; await setImmediate()) {
      fewest = Math.min(fewest, openResources())
      if (turnsLeft < LAST_TURNS && openResources() === fewest) return
      // A request, a process or a real timer is under way, and may itself wait for a sleeper.
      if (openResources() > fewest || !sleepers.size) now += await setTimeout(1, 1)
      else now = Math.max(now, Math.min(...[...sleepers].map(({ until }) => until)))
      wakeSleepers()
    }
  }
  const running = run()
}

const openResources = () => process.getActiveResourcesInfo().filter((name) => name !== 'TCPServerWrap').length
