import { randomUUID } from 'node:crypto'
import { compressPython } from '../../platform/nodes/define-script.ts'
import { packScript, readFileParts } from '../../platform/nodes/file-parts.ts'
import type { NodeAddress, NodeRunner } from '../../platform/nodes/node-runner.ts'
import { unpack } from '../../platform/nodes/node-text.ts'
import { USER_SECRET_PATTERNS } from '../../platform/nodes/redact-secrets.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { type Clock, systemClock } from '../../runtime/clock.ts'
import { UserError } from '../../runtime/errors.ts'
import * as modules from './python-modules.ts'
import { RECORDING_SERVERS } from './recorder-scripts.ts'
import program from './scripts/read-workloads.py'
import { type Snapshot, snapshotSchema } from './snapshot.ts'

export interface WorkloadQuery {
  /** Namespaces whose logs are read; `*` stands for all. */
  readonly logsOf: readonly string[]
  /** The most lines to read of each log. */
  readonly maxLines: number
  /** Bytes of the whole answer, with gzip. Run Command returns 17 kB at a time. */
  readonly maxPacked: number
  /** After this time the server starts no further request to the API. */
  readonly withinSeconds: number
  /** Whether it also reads statuses and releases, asks Hubble, and connects to the pods of Services. */
  readonly withTraffic: boolean
  /** The job's recording. `since` is when the last of its servers began, in seconds since the epoch. */
  readonly recording?: { readonly id: string; readonly since?: number | undefined } | undefined
}

/** The script for one part of the answer. Part 0 creates the file `id`. */
export const workloadsScript = (
  { logsOf, maxLines, maxPacked, withinSeconds, withTraffic, recording }: WorkloadQuery,
  id: string,
  part: number,
) =>
  packScript(id, part, {
    name: 'read-workloads',
    body: part ? '' : compressPython(program, modules),
    settings: {
      LOGS_OF: logsOf.join(' '),
      MAX_LINES: String(maxLines),
      MAX_PACKED: String(maxPacked),
      WITHIN: String(withinSeconds),
      TRAFFIC: withTraffic ? 'true' : '',
      RECORDER: recording?.id ?? '',
      SECRETS: USER_SECRET_PATTERNS,
    },
    timeoutSeconds: withinSeconds + 15,
  })

const HISTORY_GRACE_MS = 8_000

const startOf = ({ history }: Snapshot) => history?.since ?? Infinity

/**
 * Asks several servers at once and takes the first answer, because a failed job may have left one of them broken.
 * A server that was off has lost its history, so after such an answer the others get 8 more seconds.
 * @throws UserError with the first server's fault if none answers
 */
export async function readWorkloads(
  runner: NodeRunner,
  servers: readonly NodeAddress[],
  query: WorkloadQuery,
  signal: AbortSignal,
  clock: Clock = systemClock,
): Promise<Snapshot> {
  // stop-recorder.sh deletes the files that are named after its recording.
  const id = `${query.recording?.id ?? 'workloads'}.${randomUUID()}`
  const answered = new AbortController()
  const answers: Snapshot[] = []
  const attempts = servers.slice(0, RECORDING_SERVERS).map(async (server) => {
    const run = (part: number) =>
      runner.run(workloadsScript(query, id, part), [server], anySignal(signal, answered.signal))
    const [file] = await readFileParts(run, [server])
    if (!file || file.fault) throw new UserError(`${server.name}: ${file?.fault}`, { code: 'node-failed' })
    const { data } = snapshotSchema.safeParse(JSON.parse(unpack(file.packed, 128).toString()))
    if (!data) throw new UserError(`${server.name} returned unexpected output`, { code: 'node-failed' })
    answers.push(data)
    return data
  })
  try {
    const first = await Promise.any(attempts)
    const isWhole = (answer: Snapshot) => startOf(answer) <= (query.recording?.since ?? Infinity)
    if (isWhole(first)) return first
    const whole = Promise.any(attempts.map(async (attempt) => isWhole(await attempt) || Promise.reject()))
    await Promise.race([whole, clock.sleep(HISTORY_GRACE_MS, answered.signal)]).catch(() => undefined)
    return answers.reduce((best, answer) => (startOf(answer) < startOf(best) ? answer : best))
  } catch (error) {
    const [first] = (error as AggregateError).errors
    throw first ?? new UserError('no server responds', { code: 'no-running-server' })
  } finally {
    answered.abort()
    await Promise.allSettled(attempts)
  }
}
