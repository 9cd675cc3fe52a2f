import type { World } from '../world/world.ts'
import type { Cloud } from './cloud.ts'

/** Waits for a duration of AWS, divided by the world's speed. Rejects when the cloud closes. */
export const delay = ({ clock, speed, signal }: World, seconds: number) =>
  clock.sleep((seconds * 1000) / speed, signal)

/** Runs work in the background after the response. Errors are reported, except when the cloud closes. */
export function inBackground(cloud: Cloud, work: () => Promise<void>): void {
  work().catch((error: unknown) => {
    if (!cloud.world.signal.aborted) cloud.report(error)
  })
}
