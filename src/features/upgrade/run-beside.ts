import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { constants } from 'node:os'
import { allOf } from '../../runtime/all-of.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'

// Time for the command to end by itself: after Ctrl-C in a terminal it has received the signal too.
const SECONDS_TO_END = 5

type CommandIo = Pick<ActionIo<'exit-code'>, 'env' | 'signal' | 'output' | 'log'>

/**
 * Runs a command for bash while `work` goes on, and waits for both: neither stops the other one.
 * @throws UserError if the command fails, besides what `work` throws
 */
export async function runBeside(work: () => Promise<void>, command: string, io: CommandIo): Promise<void> {
  io.log.info(`running during the upgrade: ${command}`)
  await allOf([work(), runCommand(command, io)])
}

async function runCommand(command: string, { env, signal, output }: CommandIo): Promise<void> {
  const child = spawn('bash', ['-e', '-o', 'pipefail', '-c', command], { stdio: 'inherit', env })
  const end = () => setTimeout(() => child.kill('SIGTERM'), SECONDS_TO_END * 1000).unref()
  signal.addEventListener('abort', end, { once: true })
  const [code, killer] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null]
  signal.removeEventListener('abort', end)
  const exitCode = code ?? 128 + constants.signals[killer ?? 'SIGTERM']
  output('exit-code', String(exitCode))
  if (exitCode)
    throw new UserError(`${command} failed with exit code ${exitCode}`, { code: 'command-failed' })
}
