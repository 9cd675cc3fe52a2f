import { randomUUID } from 'node:crypto'
import { stripVTControlCharacters } from 'node:util'
import * as z from 'zod'
import { anySignal } from '../../runtime/any-signal.ts'
import { UserError } from '../../runtime/errors.ts'
import { defineScript, pythonFunction } from './define-script.ts'
import { filePart, readFileParts } from './file-parts.ts'
import type { NodeAddress, NodeRunner } from './node-runner.ts'
import { unpack } from './node-text.ts'
import { USER_SECRET_PATTERNS } from './redact-secrets.ts'
import findPods from './scripts/logs/find-pods.py'
import partOfFile from './scripts/shared/file-part.sh'
import packFiles from './scripts/shared/pack-files.sh'

// Names become paths on the runner.
const name = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,252}$/)
// Applications write this text and terminals show it, so control characters are removed.
const text = z.string().transform((all) => stripVTControlCharacters(all).replaceAll(/[^\P{Cc}\t\n]/gu, ''))
const line = text.transform((all) => all.replaceAll('\n', ' '))

// Python's limit is 2,000 characters, and some count twice here.
const short = z.string().max(4_000).pipe(line)

const obstacle = z.object({
  kind: short,
  namespace: short,
  name: short,
  /** For an owner of pods: `refused` while it lacks them, `overcome` if it has created one since, else `earlier`. For other objects: their phase or condition. */
  state: short,
  message: short,
  className: short.default(''),
  /** The classes that exist, if they could be read. */
  classes: z.array(short).max(20).optional(),
})
/** What keeps an application from working, but shows in no pod's status. */
export type Obstacle = z.output<typeof obstacle>

const podReport = z.object({
  /** How many pods are not ready. `pods` has the first of them. */
  unready: z.number(),
  pods: z.array(
    z.object({
      namespace: name,
      name,
      node: line,
      /** How many replicas have the same reason, including this one. */
      count: z.number(),
      reason: line,
      detail: line,
      requests: short.optional(),
      events: z.array(line),
    }),
  ),
  obstacles: z.array(obstacle).max(20).default([]),
  omittedObstacles: z.number().default(0),
  unread: z
    .array(z.object({ what: name, fault: short }))
    .max(20)
    .default([]),
  missingNamespaces: z.array(name),
  logs: z.array(
    z.object({
      namespace: name,
      pod: name,
      container: name,
      previous: z.boolean(),
      text,
      cut: z.boolean(),
      fault: line.optional(),
    }),
  ),
  omittedLogs: z.number(),
})
/** The pods of all namespaces that are not ready, and the logs that the user has asked for. */
export type PodReport = z.output<typeof podReport>
export type PodLog = PodReport['logs'][number]

export interface PodQuery {
  /** Namespaces whose logs are read; `*` stands for all. */
  readonly logsOf: readonly string[]
  /** The most lines to read of each log. */
  readonly maxLines: number
  /** Bytes of the whole report, with gzip. Run Command returns 17 kB at a time. */
  readonly maxPacked: number
  /** After this time the server starts no further request to the API. */
  readonly withinSeconds: number
}

/** The script for one part of the report. Part 0 creates the file `id`. */
export const findPodsScript = (
  { logsOf, maxLines, maxPacked, withinSeconds }: PodQuery,
  id: string,
  part: number,
) =>
  defineScript({
    name: 'find-pods',
    body: `${part ? '' : pythonFunction('pack_files', findPods)}${packFiles}\n${partOfFile}`,
    settings: {
      ID: id,
      PART: String(part),
      LOGS_OF: logsOf.join(' '),
      MAX_LINES: String(maxLines),
      MAX_PACKED: String(maxPacked),
      WITHIN: String(withinSeconds),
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
export async function collectPods(
  runner: NodeRunner,
  servers: readonly NodeAddress[],
  query: PodQuery,
  signal: AbortSignal,
): Promise<PodReport> {
  const id = randomUUID()
  const answered = new AbortController()
  const attempts = servers.slice(0, SERVERS_ASKED).map(async (server) => {
    const run = (part: number) =>
      runner.run(findPodsScript(query, id, part), [server], anySignal(signal, answered.signal))
    const [file] = await readFileParts(run, [server])
    if (!file || file.fault) throw new UserError(`${server.name}: ${file?.fault}`, { code: 'node-failed' })
    return podReport.parse(JSON.parse(unpack(file.packed, 128).toString()))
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
