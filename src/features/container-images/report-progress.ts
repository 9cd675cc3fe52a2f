import type { Context } from '../../context/context.ts'
import { steadyNow } from '../../runtime/clock.ts'
import { formatMegabytes } from './loaded-images.ts'

const EVERY_MS = 3_000
const LINES = 50

/** A function that logs how many of `total` bytes are done: at most every 3 s, and 50 times. */
export function reportProgress({ clock, log }: Context, what: string, total: number): (done: number) => void {
  const startedAt = steadyNow(clock)
  let last = { at: startedAt, done: 0 }
  return (done) => {
    const now = steadyNow(clock)
    if (now - last.at < EVERY_MS || done - last.done < total / LINES) return
    last = { at: now, done }
    const rate = (done / 1e3 / (now - startedAt)).toFixed(1)
    log.info(`${what}: ${formatMegabytes(done)} of ${formatMegabytes(total)}, ${rate} MB/s`)
  }
}
