import * as z from 'zod'
import { compressPython, defineScript, end, pythonProgram } from '../../platform/nodes/define-script.ts'
import { USER_SECRET_PATTERNS } from '../../platform/nodes/redact-secrets.ts'
import * as modules from './python-modules.ts'
import program from './scripts/record-workloads.py'
import stop from './scripts/stop-recorder.sh'

/** So many servers record, each for itself, because a job may break or power off some. */
export const RECORDING_SERVERS = 3

let body: string | undefined

/** The heartbeat sends it again and again. */
function recorderBody(): string {
  body ??= pythonProgram(compressPython(program, modules))
  return body
}

/**
 * Starts the recorder `id`, which ends after `seconds`. One that runs keeps its history, gets that time anew,
 * and adds `logsOf` to its namespaces. `since` is when it began, in seconds since the epoch.
 */
export const recordScript = (id: string, logsOf: readonly string[], seconds: number) =>
  defineScript({
    name: 'record-workloads',
    body: recorderBody(),
    settings: {
      RECORDER: id,
      LOGS_OF: logsOf.join(' '),
      LIFE: String(seconds),
      SECRETS: USER_SECRET_PATTERNS,
      // Otherwise glibc keeps freed memory, and does so for each thread (mallopt(3)).
      MALLOC_ARENA_MAX: '1',
      MALLOC_MMAP_THRESHOLD_: '131072',
    },
    answer: z.object({ since: z.number(), end }),
  })

export const stopRecorderScript = (id: string) =>
  defineScript({ name: 'stop-recorder', body: stop, settings: { RECORDER: id }, answer: z.object({ end }) })
