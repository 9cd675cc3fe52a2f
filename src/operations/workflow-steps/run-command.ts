import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { IN_WORKFLOW_COMMAND } from '../../platform/github/job-records.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { attempt } from '../../runtime/attempt.ts'
import type { Kit } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'

interface Inputs {
  readonly run: string
  readonly 'run-env': Readonly<Record<string, string>>
  /** Milliseconds since the epoch. */
  readonly deadline: number
}

// The runner kills a cancelled step after ten seconds.
const GRACE_MS = 5_000

/** Runs the user's command. At the deadline, or after a cancellation, it stops all of its processes. @throws UserError unless it succeeds */
export async function runUntil(
  inputs: Inputs,
  { clock, env, log, output, signal }: Kit<'timed-out'>,
): Promise<void> {
  const { run, 'run-env': secrets } = inputs
  // GitHub masks only whole lines of a secret, with the names.
  for (const value of Object.values(secrets)) if (value.trim()) log.secret(value.trim())
  const inherited = Object.entries(env).filter(([name]) => !name.startsWith('INPUT_'))
  const child = spawn('bash', ['-e', '-o', 'pipefail', '-c', run], {
    env: { ...Object.fromEntries(inherited), ...secrets, [IN_WORKFLOW_COMMAND]: 'true' },
    stdio: 'inherit',
    detached: true,
  })
  const ended = new AbortController()
  const exit = once(child, 'exit').finally(() => ended.abort())
  const wait = (ms: number, until: AbortSignal) =>
    Promise.race([exit, clock.sleep(ms, until).catch(() => undefined)])
  await wait(Math.max(0, inputs.deadline - clock.now()), anySignal(signal, ended.signal))
  if (ended.signal.aborted) {
    const [code, killer] = await exit
    if (code === 0) return
    throw new UserError(`your command failed with ${killer ?? `exit code ${code}`}`, {
      code: 'command-failed',
    })
  }
  killGroup(child.pid, 'SIGTERM')
  await wait(GRACE_MS, ended.signal)
  killGroup(child.pid, 'SIGKILL')
  signal.throwIfAborted()
  output('timed-out', 'true')
  throw new UserError('your command was stopped, because the job is about to time out', {
    code: 'command-timed-out',
    hint: 'If it needs more time, run the six actions in a job of your own: see docs/recipes.md.',
  })
}

function killGroup(pid: number | undefined, signal: NodeJS.Signals): void {
  // All of its processes may have ended.
  if (pid) attempt(() => process.kill(-pid, signal))
}
