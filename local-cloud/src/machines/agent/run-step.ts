import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname, isAbsolute, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { startTimeOf } from '../../../../src/runtime/start-time.ts'
import type { Step } from './document.ts'
import type { Ending, RawResult } from './step-result.ts'

/** A running script. Its worker process outlives the agent. */
export interface RunningStep {
  /** Pid of the worker. */
  pid: number
  directory: string
  /** Milliseconds since the epoch. */
  startedAt: number
  /** Set when the worker is a child of this process. After a restart of the agent the worker must be polled. */
  exited?: Promise<void>
}

const WORKER = join(dirname(fileURLToPath(import.meta.url)), 'run-step.sh')
/** How long to wait for the output of a killed script when one of its children holds it open. */
const GRACE_MS = 300
/** Interval for polling a worker after a restart. */
const POLL_MS = 100

/** Working directory of the script: the given one if absolute, else the agent's own. */
const directoryOf = ({ workingDirectory }: Step) =>
  isAbsolute(workingDirectory) ? workingDirectory : process.cwd()

/**
 * Writes the script and starts it.
 * @throws Error with the real agent's message when the working directory doesn't exist.
 */
export async function startStep(
  step: Step,
  directory: string,
  env: Readonly<Record<string, string>>,
): Promise<RunningStep> {
  const runIn = directoryOf(step)
  if (!existsSync(runIn))
    throw new Error('failed to run commands: fork/exec /usr/bin/sh: no such file or directory')
  await mkdir(directory, { recursive: true, mode: 0o700 })
  // After a reboot, the second run appends to the output of the first.
  for (const file of ['out', 'err', 'group', 'exit']) await rm(join(directory, file), { force: true })
  const script = join(directory, '_script.sh')
  await writeFile(script, step.script, { mode: 0o700 })
  const worker = spawn('bash', [WORKER, directory, script, runIn], {
    detached: true,
    stdio: 'ignore',
    env: { ...process.env, ...env },
  })
  const exited = new Promise<void>((resolve) => {
    worker.once('exit', () => resolve())
  })
  return { pid: worker.pid ?? 0, directory, startedAt: Date.now(), exited }
}

export interface Watch {
  step: Step
  running: RunningStep
  /** Aborted when the command is cancelled. */
  cancel: AbortSignal
}

/** Waits for the end of a step, and kills it after its timeout or when it is cancelled. */
export async function watchStep({ step, running, cancel }: Watch): Promise<RawResult> {
  const { directory, startedAt } = running
  const left = startedAt + step.timeoutSeconds * 1000 - Date.now()
  const ending = await Promise.race([
    waitForEnd(running).then((): Ending => 'exited'),
    new Promise<Ending>((resolve) => setTimeout(() => resolve('timed out'), Math.max(0, left)).unref()),
    new Promise<Ending>((resolve) => {
      if (cancel.aborted) resolve('cancelled')
      cancel.addEventListener('abort', () => resolve('cancelled'), { once: true })
    }),
  ])
  if (ending !== 'exited') await killGroup(running)
  const read = (file: string) => readFile(join(directory, file)).catch(() => Buffer.alloc(0))
  const code = Number((await read('exit')).toString() || 137)
  return {
    ending,
    code,
    stdout: await read('stdout'),
    stderr: await read('stderr'),
    startedAt,
    endedAt: Date.now(),
  }
}

// A zombie counts as ended: its exit code is in the file.
const isAlive = (pid: number): boolean => startTimeOf(pid) !== undefined

/** Whether the step is still running or has a result. */
export const isKnown = ({ pid, directory }: RunningStep): boolean =>
  isAlive(pid) || existsSync(join(directory, 'exit'))

async function waitForEnd({ pid, exited }: RunningStep): Promise<void> {
  if (exited !== undefined) return exited
  while (isAlive(pid)) await new Promise((resolve) => setTimeout(resolve, POLL_MS))
}

/** Sends SIGKILL to the script's process group. A child with its own session survives, as with the real agent. */
async function killGroup({ pid, directory }: RunningStep): Promise<void> {
  const group = Number((await readFile(join(directory, 'group'), 'utf8').catch(() => '')).trim())
  if (group > 1) kill(-group)
  const deadline = Date.now() + GRACE_MS
  while (isAlive(pid) && Date.now() < deadline) await new Promise((resolve) => setTimeout(resolve, 10))
  kill(-pid)
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL')
  } catch {
    // already exited
  }
}
