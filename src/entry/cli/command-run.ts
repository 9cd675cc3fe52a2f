import { locateRefusal } from '../../context/locate-refusal.ts'
import type { ActionDefinition } from '../../runtime/define-action.ts'
import type { Given, Parsed } from '../../runtime/inputs.ts'
import type { CommandCall } from './commands.ts'
import { openScreen, printFiles, printRecord } from './output.ts'
import { printError } from './printer.ts'
import { type Ending, openSession, runAction, type Session } from './run-action.ts'
import { makeTemporaryDirectory } from './temporary-directory.ts'

/** One invocation of a command. */
export interface Run {
  readonly call: CommandCall
  readonly session: Session
  /** Aborted by Ctrl-C, until the cleanup begins. */
  readonly signal: AbortSignal
}

export const newSession = (): Session =>
  openSession({ env: process.env, directory: makeTemporaryDirectory(), hasPostStep: true })

/** Runs the main step, and prints its results and its error. */
export async function runPrinted(
  action: ActionDefinition,
  inputs: Parsed<Given>,
  { call, session, signal }: Run,
): Promise<Ending & { readonly isBillable: boolean }> {
  let isBillable = true
  const screen = openScreen(call, ({ event }) => {
    if (event?.type === 'cost') isBillable = event.usdPerHour !== 0
    return true
  })
  const ending = await runAction(action, inputs, { session, screen, signal, asOf: call.asOf })
  screen.end(!ending.failed)
  printFiles(call, session.outputs)
  if (ending.failed) printFailure(call, locateRefusal(ending.error, call.values, session.env))
  return { ...ending, isBillable }
}

export function printFailure({ output }: CommandCall, error: unknown): void {
  if (output === 'json') return
  process.stderr.write('\n')
  printError(error)
  process.stderr.write('\n')
}

/** Prints the result, as the last line for programs. */
export function conclude(
  { call, session }: Run,
  { exitCode, error }: { readonly exitCode: number; readonly error: string | undefined },
): number {
  printRecord(call, 'result', { exitCode, outputs: Object.fromEntries(session.outputs), error })
  return exitCode
}
