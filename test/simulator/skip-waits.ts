import { setImmediate, setTimeout } from 'node:timers/promises'
import { afterEach } from '@jest/globals'
import { systemClock } from '../../src/runtime/clock.ts'
import { virtualTime } from './virtual-time.ts'

/** At the end of a test, for a connection or process that it leaves open. */
const LAST_TURNS = 300

let stop: (() => Promise<void>) | undefined
afterEach(() => stop?.())

/** Until the end of the test, `systemClock` and `Date.now` run in virtual time. So a busy machine makes no deadline pass. */
export function skipWaits(): void {
  if (stop) return
  const real = { now: Date.now, sleep: systemClock.sleep }
  const time = virtualTime(Date.now())
  let turnsLeft = Infinity
  Date.now = time.now
  systemClock.sleep = time.sleep
  stop = async () => {
    stop = undefined
    // A request that nobody waits for must end first. If the end of its cloud made it fail, it would retry during a later test.
    turnsLeft = LAST_TURNS
    await running
    Date.now = real.now
    systemClock.sleep = real.sleep
  }

  async function run(): Promise<void> {
    let fewest = openResources()
    for (await setImmediate(); turnsLeft-- > 0; await setImmediate()) {
      fewest = Math.min(fewest, openResources())
      if (turnsLeft < LAST_TURNS && openResources() === fewest) return
      // A request, a process or a real timer is under way, and may itself wait for a sleeper.
      if (openResources() > fewest || !time.hasTimers()) time.advance(time.now() + (await setTimeout(1, 1)))
      else time.advance()
    }
  }
  const running = run()
}

const openResources = () => process.getActiveResourcesInfo().filter((name) => name !== 'TCPServerWrap').length
