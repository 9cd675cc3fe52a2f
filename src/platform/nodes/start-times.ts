import * as z from 'zod'
import { defineScript, pythonFunction } from './define-script.ts'
import report from './scripts/rke2/start-times.py'

const time = z.number().optional()

/** Seconds since the epoch, by the machine's own clock. Times that the machine does not know are left out. */
const startTimes = z.object({
  /** The boot script ran. */
  booted: time,
  /** The first command of Systems Manager ran. */
  answered: time,
  downloaded: time,
  /** RKE2 was started. */
  started: time,
  /** Container images were imported. */
  imported: time,
  /** The API server of this machine was ready. */
  api: time,
  /** Its Node was Ready. */
  ready: time,
})
export type StartTimes = z.output<typeof startTimes>

/** @param since in seconds since the epoch: what RKE2 logged before is left out */
export const readStartTimes = (since: number) =>
  defineScript({
    name: 'start-times',
    body: `${pythonFunction('report', report)}report >&3`,
    settings: { SINCE: String(Math.floor(since)) },
    answer: startTimes,
    timeoutSeconds: 60,
  })
