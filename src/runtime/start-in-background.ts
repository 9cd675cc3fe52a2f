import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { BackgroundProcess } from './background-process.ts'
import { processMark } from './process-mark.ts'
import { withPath } from './write-fault.ts'

/** dist/NAME/index.js, for an entry point in another folder of dist. */
export const programInDist = (name: string): string =>
  join(dirname(process.argv[1] ?? ''), `../${name}/index.js`)

interface BackgroundProgram {
  readonly program: string
  readonly args?: readonly string[]
  readonly env: NodeJS.ProcessEnv
  /** The file for its output. If it had the step's output, the runner would wait for it to end. */
  readonly log: string
  /** Whether it sends messages to this process, which then waits for it until the caller calls `unref`. */
  readonly hasChannel?: boolean
}

/** Starts one of our programs so that it keeps running after this step. */
export async function startInBackground({
  program,
  args = [],
  env,
  log,
  hasChannel,
}: BackgroundProgram): Promise<{ child: ChildProcess; started: BackgroundProcess }> {
  // Every action loads this file, and most start no process.
  const { spawn } = await import('node:child_process')
  const output = await withPath(log, () => openSync(log, 'w', 0o600))
  const child = spawn(process.execPath, [program, ...args], {
    detached: true,
    stdio: ['ignore', output, output, ...(hasChannel ? (['ipc'] as const) : [])],
    env,
  })
  closeSync(output)
  // Without a pid, this throws the reason.
  if (child.pid === undefined) await once(child, 'spawn')
  const { pid = 0 } = child
  if (!hasChannel) child.unref()
  return { child, started: { pid, mark: processMark(pid), log } }
}
