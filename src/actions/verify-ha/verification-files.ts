import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { mkdtemp, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import {
  type BackgroundProcess,
  backgroundProcess,
  isRunning,
  lastLinesOf,
} from '../../runtime/background-process.ts'
import { describeError, firstLineOf } from '../../runtime/errors.ts'
import { withPath, writeTextFile } from '../../runtime/write-fault.ts'
import type { Report } from './report/report.ts'
import type { VerificationRequest } from './verification-request.ts'

/**
 * A verification in the background has a directory, by which the later steps of the job find it. Its files: the request, the process, the
 * log, and at the end the outcome.
 */
const prefixOf = (cluster: string) => `${cluster}.verification-`
const REQUEST = 'request.json'
const PROCESS = 'process.json'
const OUTCOME = 'outcome.json'

export const logOf = (directory: string): string => join(directory, 'verification.log')

/** What a verification ended with: a report, or an error that prevented it. */
export type VerificationOutcome = { readonly report: Report } | { readonly failure: string }

/** @returns the new directory */
export async function createFiles(request: VerificationRequest, base: string): Promise<string> {
  const directory = await withPath(base, () => mkdtemp(join(base, prefixOf(request.cluster))))
  await writeTextFile(join(directory, REQUEST), JSON.stringify(request))
  return directory
}

/** Undefined if a step of the job has deleted the request. */
export const readRequest = (directory: string): VerificationRequest | undefined =>
  readJson(join(directory, REQUEST)) as VerificationRequest | undefined

export const writeProcess = (directory: string, started: BackgroundProcess): Promise<void> =>
  writeTextFile(join(directory, PROCESS), JSON.stringify(started))

/** Undefined if the process did not start. */
export const readProcess = (directory: string): BackgroundProcess | undefined =>
  backgroundProcess.safeParse(readJson(join(directory, PROCESS))).data

/** Runs the verification, and writes its outcome atomically, since other processes wait for that file. */
export async function writeOutcome(
  directory: string,
  verify: () => Promise<Report>,
): Promise<VerificationOutcome> {
  const outcome: VerificationOutcome = await verify().then(
    (report) => ({ report }),
    (error: unknown) => ({ failure: describeError(error) }),
  )
  const file = join(directory, OUTCOME)
  await writeFile(`${file}.new`, JSON.stringify(outcome))
  await rename(`${file}.new`, file)
  return outcome
}

/** How a verification ended, or what it is doing. */
export type VerificationProgress =
  { readonly ended: VerificationOutcome | undefined } | { readonly now: string }

/** `ended` is undefined when its process was killed, or has crashed. */
export function progressOf(directory: string): VerificationProgress {
  // The process is checked before the outcome is read, because it may end in between.
  const started = readProcess(directory)
  const runs = started !== undefined && isRunning(started)
  const outcome = readJson(join(directory, OUTCOME)) as VerificationOutcome | undefined
  if (outcome || !runs) return { ended: outcome }
  // The log line's timestamp, elapsed time and scope are cut off.
  const lastMessage = lastLinesOf(logOf(directory), 1).replace(/^\S+Z +[\d.]+s +(verify-ha +)?/, '')
  return { now: lastMessage || 'it has just started' }
}

/** The directories of all verifications that steps of this job have started for the cluster. */
export function findDirectories(cluster: string, base: string): string[] {
  if (!existsSync(base)) return []
  return readdirSync(base)
    .filter((name) => name.startsWith(prefixOf(cluster)))
    .map((name) => join(base, name))
}

function readJson(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw new Error(`${file} can’t be read: ${firstLineOf(error)}`, { cause: error })
  }
}
