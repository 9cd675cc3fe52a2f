import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { parseJson } from '../../runtime/parse-json.ts'
import { writeFault } from '../../runtime/write-fault.ts'

export type Env = Readonly<Record<string, string | undefined>>

/** A directory that the steps of a GitHub job share, and that the runner empties after it. Undefined outside of such a job. */
export const jobDirectory = (env: Env): string | undefined =>
  env['GITHUB_RUN_ID'] && env['RUNNER_TEMP'] ? join(env['RUNNER_TEMP'], 'rke2-action') : undefined

// A self-hosted runner that could not empty the directory must not pass a cluster on to its next job.
export const jobOf = (env: Env) =>
  ['REPOSITORY', 'RUN_ID', 'RUN_ATTEMPT', 'JOB'].map((name) => env[`GITHUB_${name}`]).join(' ')

/** What an earlier step of this job has written. Undefined outside of a job, or if the file can't be read. */
export function readJobFile<Content>(
  env: Env,
  name: string,
  schema: z.ZodType<Content>,
): Content | undefined {
  const directory = jobDirectory(env)
  if (!directory) return undefined
  try {
    const content = parseJson(readFileSync(join(directory, name), 'utf8'))
    return z.object({ job: z.string() }).parse(content).job === jobOf(env) ? schema.parse(content) : undefined
  } catch {
    return undefined
  }
}

/** Replaces a file for the later steps of this job. Does nothing outside of a job. @throws UserError if it can't be written */
export function writeJobFile(env: Env, name: string, content: object): void {
  const directory = jobDirectory(env)
  if (!directory) return
  const file = join(directory, name)
  const draft = `${file}.${process.pid}`
  try {
    mkdirSync(directory, { recursive: true })
    // The manifests of a chain may contain Secrets.
    writeFileSync(draft, JSON.stringify({ job: jobOf(env), ...content }), { mode: 0o600 })
    renameSync(draft, file)
  } catch (error) {
    throw writeFault(file, error)
  }
}
