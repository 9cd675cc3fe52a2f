import { randomUUID } from 'node:crypto'
import { type Snapshot, snapshotSchema } from '../../decisions/workloads/snapshot.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { UserError } from '../../runtime/errors.ts'
import { defineScript, pythonFunction } from './define-script.ts'
import { filePart, readFileParts } from './file-parts.ts'
import type { NodeAddress, NodeRunner } from './node-runner.ts'
import { unpack } from './node-text.ts'
import { USER_SECRET_PATTERNS } from './redact-secrets.ts'
import program from './scripts/logs/read-workloads.py'
import partOfFile from './scripts/shared/file-part.sh'
import packFiles from './scripts/shared/pack-files.sh'

export interface WorkloadQuery {
  /** Namespaces whose logs are read; `*` stands for all. */
  readonly logsOf: readonly string[]
  /** The most lines to read of each log. */
  readonly maxLines: number
  /** Bytes of the whole answer, with gzip. Run Command returns 17 kB at a time. */
  readonly maxPacked: number
  /** After this time the server starts no further request to the API. */
  readonly withinSeconds: number
  /** Whether it also asks Hubble, and connects to the pods of Services. */
  readonly withTraffic: boolean
}

/** The script for one part of the answer. Part 0 creates the file `id`. */
export const workloadsScript = (
  { logsOf, maxLines, maxPacked, withinSeconds, withTraffic }: WorkloadQuery,
  id: string,
  part: number,
) =>
  defineScript({
    name: 'read-workloads',
    body: `${part ? '' : pythonFunction('pack_files', program)}${packFiles}\n${partOfFile}`,
    settings: {
      ID: id,
      PART: String(part),
      LOGS_OF: logsOf.join(' '),
      MAX_LINES: String(maxLines),
      MAX_PACKED: String(maxPacked),
      WITHIN: String(withinSeconds),
      TRAFFIC: withTraffic ? 'true' : '',
      SECRETS: USER_SECRET_PATTERNS,
    },
    answer: filePart,
    timeoutSeconds: withinSeconds + 15,
  })

const SERVERS_ASKED = 3

/**
 * Asks several servers at once and takes the first answer, because a failed job may have left one of them broken.
 * @throws UserError with the first server's fault if none answers
 */
export async function readWorkloads(
  runner: NodeRunner,
  servers: readonly NodeAddress[],
  query: WorkloadQuery,
  signal: AbortSignal,
): Promise<Snapshot> {
  const id = randomUUID()
  const answered = new AbortController()
  const attempts = servers.slice(0, SERVERS_ASKED).map(async (server) => {
    const run = (part: number) =>
      runner.run(workloadsScript(query, id, part), [server], anySignal(signal, answered.signal))
    const [file] = await readFileParts(run, [server])
    if (!file || file.fault) throw new UserError(`${server.name}: ${file?.fault}`, { code: 'node-failed' })
    const { data } = snapshotSchema.safeParse(JSON.parse(unpack(file.packed, 128).toString()))
    if (!data) throw new UserError(`${server.name} returned unexpected output`, { code: 'node-failed' })
    return data
  })
  try {
    return await Promise.any(attempts)
  } catch (error) {
    const [first] = (error as AggregateError).errors
    throw first ?? new UserError('no server responds', { code: 'no-running-server' })
  } finally {
    answered.abort()
    await Promise.allSettled(attempts)
  }
}
