import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type ActionRun, readOutputs, startAction } from '../run-action.ts'
import { dist } from './cloud.ts'

interface Step extends ActionRun {
  log: string
}

export interface Job {
  /** The variables that its steps have exported. */
  env: Record<string, string>
  directory: string
  /** @param cancelAt the runner cancels the step at a line that matches */
  uses(action: string, inputs: Record<string, string>, cancelAt?: RegExp): Promise<Step>
  /** Is called with each line that a step prints. */
  onLine?: (line: string) => void
  /** Sends a signal to the step that runs. */
  signal?: (name: NodeJS.Signals) => void
  /** Runs a program like a `run:` step, with the exported variables only. */
  run(program: string, ...args: string[]): Promise<string>
  /** Runs the post steps in the runner's order. @param status of the job so far: success, failure or cancelled */
  post(status?: string): Promise<Step[]>
  /** The same, and deletes the job's files. @returns the output */
  end(): Promise<string>
}

const run = promisify(execFile)

/** A job like on GitHub's runner: steps share variables and state through files. @param enter command prefix that runs a step on another host */
export function startJob(env: Record<string, string>, enter: readonly string[] = [], bundles = dist): Job {
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-job-'))
  const exported = join(directory, 'env')
  const ended: { action: string; inputs: Record<string, string>; state: Record<string, string> }[] = []
  const start = async (
    file: string,
    inputs: Record<string, string>,
    more: Record<string, string>,
    cancelAt?: RegExp,
  ) => {
    const cancel = new AbortController()
    const lines: string[] = []
    writeFileSync(exported, '')
    const { child, ended: exited } = startAction({
      file: join(bundles, file),
      inputs,
      directory,
      enter,
      onLine(line) {
        lines.push(line)
        job.onLine?.(line)
        if (cancelAt?.test(line)) cancel.abort()
      },
      env: { ...job.env, ...more, GITHUB_ENV: exported },
      signal: cancel.signal,
    })
    job.signal = (name) => child.kill(name)
    const result = await exited
    Object.assign(job.env, readOutputs(readFileSync(exported, 'utf8')))
    return { ...result, log: lines.join('\n') }
  }
  const job: Job = {
    env: { ...env },
    directory,
    async uses(action, inputs, cancelAt) {
      const step = await start(`${action}/index.js`, inputs, {}, cancelAt)
      if (existsSync(join(bundles, action, 'post.js'))) ended.unshift({ action, inputs, state: step.state })
      return step
    },
    async run(program, ...args) {
      const { PATH = '' } = process.env
      const [first = '', ...rest] = [...enter, program, ...args]
      const { stdout } = await run(first, rest, {
        env: { ...job.env, PATH, HOME: directory, RUNNER_TEMP: directory },
        timeout: 240_000,
      })
      return stdout
    },
    async post(status) {
      const steps: Step[] = []
      for (const { action, inputs, state } of ended.splice(0)) {
        const variables = Object.entries(state).map(([name, value]) => [`STATE_${name}`, value])
        const given = status === undefined ? inputs : { ...inputs, 'job-status': status }
        steps.push(await start(`${action}/post.js`, given, Object.fromEntries(variables)))
      }
      return steps
    },
    async end() {
      const steps = await job.post()
      rmSync(directory, { recursive: true, force: true })
      return steps.map(({ log }) => log).join('\n')
    },
  }
  return job
}
