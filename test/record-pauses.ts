import { afterEach } from '@jest/globals'
import { systemClock } from '../src/runtime/clock.ts'

let restore: (() => void) | undefined
afterEach(() => restore?.())

/** Until the end of the test, `systemClock` does not sleep. @returns the pauses that it was asked for, in seconds */
export function recordPauses(): number[] {
  const pauses: number[] = []
  const { sleep } = systemClock
  systemClock.sleep = async (milliseconds, signal) => {
    signal?.throwIfAborted()
    pauses.push(milliseconds / 1000)
  }
  restore = () => {
    systemClock.sleep = sleep
    restore = undefined
  }
  return pauses
}
