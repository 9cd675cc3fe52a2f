import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { attempt } from '../../runtime/attempt.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { writeFault } from '../../runtime/write-fault.ts'

export type Env = ActionIo['env']
type HasState = Pick<ActionIo, 'state'>

/** A directory that the steps of a GitHub job share, and that the runner empties after it. Undefined outside of such a job. */
export const jobDirectory = (env: Env): string | undefined =>
  env['GITHUB_RUN_ID'] && env['RUNNER_TEMP'] ? join(env['RUNNER_TEMP'], 'rke2-action') : undefined

// A self-hosted runner that could not empty the directory must not pass a cluster on to its next job.
const jobOf = (env: Env) =>
  ['REPOSITORY', 'RUN_ID', 'RUN_ATTEMPT', 'JOB'].map((name) => env[`GITHUB_${name}`]).join(' ')

function readText(env: Env, name: string): string | undefined {
  const directory = jobDirectory(env)
  const file = directory && join(directory, name)
  return file && existsSync(file) ? readFileSync(file, 'utf8') : undefined
}

function writeText(env: Env, name: string, text: string, draft = `${name}.${process.pid}`): void {
  const directory = jobDirectory(env)
  if (!directory) return
  try {
    mkdirSync(directory, { recursive: true })
    // The manifests of a chain may contain Secrets.
    writeFileSync(join(directory, draft), text, { mode: 0o600 })
    renameSync(join(directory, draft), join(directory, name))
  } catch (error) {
    throw writeFault(join(directory, name), error)
  }
}

/**
 * A file for the later steps and commands of a job. Outside of a job, nothing is read or written.
 * `read` and `write` throw if they fail, and `tryRead` and `tryWrite` don't.
 */
export function jobFile<Content extends object>(name: string, schema: z.ZodType<Content>) {
  function read(env: Env): Content | undefined {
    const text = readText(env, name)
    if (text === undefined) return undefined
    const content = parseJson(text)
    return z.object({ job: z.string() }).parse(content).job === jobOf(env) ? schema.parse(content) : undefined
  }
  const write = (env: Env, content: Content) =>
    writeText(env, name, JSON.stringify({ job: jobOf(env), ...content }))
  const tryRead = (env: Env) => attempt(() => read(env))
  const tryWrite = (env: Env, content: Content) => attempt(() => write(env, content))
  return { read, write, tryRead, tryWrite }
}

/** A file without content. It has no draft, so that it also works on a full disk, which leaves it empty. Never throws. */
export const jobFlag = (name: string) => ({
  set: (env: Env) => attempt(() => writeText(env, name, jobOf(env), name)),
  isSet: (env: Env) => [jobOf(env), ''].includes(attempt(() => readText(env, name)) ?? 'none'),
})

/** A value for a step's own post step. The entry point decides where it is kept: by the runner, or in a command's memory. */
export const stepState = <Value>(key: string, schema: z.ZodType<Value>) => ({
  save: ({ state }: HasState, value: Value) => state.save(key, JSON.stringify(value)),
  get: ({ state }: HasState) => (state.get(key) ? schema.parse(JSON.parse(state.get(key))) : undefined),
})
