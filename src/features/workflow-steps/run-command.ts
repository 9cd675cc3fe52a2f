import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import { jobFiles } from '../../platform/github/job-files.ts'
import { IN_WORKFLOW_COMMAND } from '../../platform/github/job-records.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { writeTextFile } from '../../runtime/write-fault.ts'
import type { SecretVariable } from './secret-variables.ts'
import { stopProcesses } from './stop-processes.ts'
import { masksOf, secretsOf } from './variable-masks.ts'

interface RunCommandInputs {
  readonly run: string
  readonly 'run-env': readonly SecretVariable[]
  /** Milliseconds since the epoch. */
  readonly deadline: number
}

// The runner gives these to actions, but not to `run` steps (actions/runner, NodeScriptActionHandler). The token writes caches and artifacts.
const OF_ACTIONS = /^(INPUT_|ACTIONS_(RUNTIME|CACHE|RESULTS)_)/

/** Runs the user's command. At the deadline, or after a cancellation, it stops all of its processes. @throws UserError unless it succeeds */
export async function runUntil(inputs: RunCommandInputs, io: ActionIo<'timed-out'>): Promise<void> {
  const { run, 'run-env': variables } = inputs
  // GitHub masks only whole lines of a secret, with the names.
  for (const mask of masksOf(variables)) io.log.secret(mask)
  // With `bash -c`, a `pkill -f` in the command would match the shell itself.
  const script = join(io.tempDirectory, `${randomUUID()}.sh`)
  await writeTextFile(script, run)
  try {
    await runScript(script, inputs, io)
  } finally {
    // The command may have emptied the job's directory, and the diagnosis comes next.
    jobFiles.secrets.tryWrite(io.env, { values: secretsOf(variables) })
    await rm(script, { force: true })
  }
}

async function runScript(
  script: string,
  inputs: RunCommandInputs,
  { clock, env, output, signal }: ActionIo<'timed-out'>,
): Promise<void> {
  const child = spawn(findBash(env), ['-e', '-o', 'pipefail', script], {
    env: Object.fromEntries([
      ...Object.entries(env).filter(([name]) => !OF_ACTIONS.test(name)),
      ...inputs['run-env'].map(({ name, value }) => [name, value]),
      [IN_WORKFLOW_COMMAND, 'true'],
    ]),
    stdio: 'inherit',
    detached: true,
  })
  const ended = new AbortController()
  const exit = once(child, 'exit').finally(() => ended.abort())
  const limit = clock.sleep(Math.max(0, inputs.deadline - clock.now()), anySignal(signal, ended.signal))
  await Promise.race([exit, limit.catch(() => undefined)])
  if (ended.signal.aborted) {
    const [code, killer] = await exit
    if (code === 0) return
    throw new UserError(`your command failed with ${killer ?? `exit code ${code}`}`, {
      code: 'command-failed',
    })
  }
  if (child.pid) await stopProcesses(child.pid, clock)
  signal.throwIfAborted()
  output('timed-out', 'true')
  throw new UserError('your command was stopped, because the job is about to time out', {
    code: 'command-timed-out',
    hint: 'If it needs more time, run the six actions in a job of your own: see docs/recipes.md.',
  })
}

/** On the job's PATH. Node.js would search that of the command, which `run-env` may replace. */
const findBash = ({ PATH = '' }: ActionIo['env']): string =>
  PATH.split(delimiter)
    .map((directory) => join(directory, 'bash'))
    .find((file) => existsSync(file)) ?? 'bash'
