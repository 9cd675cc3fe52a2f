import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { paths } from './paths.ts'

const settings = z.object({ speed: z.number().positive().default(1) })

/** How many times shorter waits are on this machine than in reality. */
export function readSpeed(file = join(paths.localCloud, 'settings.json')): number {
  try {
    return settings.parse(JSON.parse(readFileSync(file, 'utf8'))).speed
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return 1
    throw error
  }
}

// Node.js and this program start in under 0.2 s of CPU time on an ordinary processor, and in several seconds on an emulated one.
const ORDINARY_START_MS = 500
const MAX_SLOWNESS = 6

let slowness = 1

/** Call it when the program starts. On a very slow processor, heartbeats and polls at the usual rate would leave no time for real work. */
export function measureSlowness({ user, system }: NodeJS.CpuUsage = process.cpuUsage()): void {
  slowness = Math.min(Math.max(1, Math.floor((user + system) / 1000 / ORDINARY_START_MS)), MAX_SLOWNESS)
}

/** An interval or deadline that is set by what this machine can do, not by `speed`. */
export const stretch = (milliseconds: number): number => milliseconds * slowness

/** Converts real seconds to the shorter wait in milliseconds, at least `floorMs`. */
export type Scale = (realSeconds: number, floorMs?: number) => number

export function scaleBy(speed: number): Scale {
  return (realSeconds, floorMs = 0) => Math.max((realSeconds * 1000) / speed, stretch(floorMs))
}

/** The present time with microseconds, as in Kubernetes' leases. */
export const microTime = () => new Date().toISOString().replace('Z', '000Z')

export const sleep = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, milliseconds))

const PAUSE_FACTOR = 8
const LONGEST_PAUSE_MS = 4_000

/**
 * Repeats `step` until `signal` is aborted. The pause is `pauseMs`, or longer after a slow step: on an overloaded machine, polls at a fixed
 * rate would leave the API server and etcd no time for real work.
 */
export async function poll(step: () => Promise<void>, pauseMs: number, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const startedAt = performance.now()
    await step()
    const afterStep = Math.min((performance.now() - startedAt) * PAUSE_FACTOR, stretch(LONGEST_PAUSE_MS))
    await sleep(Math.max(pauseMs, afterStep))
  }
}
