import { parseInputs } from '../../runtime/inputs.ts'
import type { OperationDefinition } from '../define-operation.ts'
import { cancelledBySignals, RESUME } from './cancel.ts'
import { conclude, newSession } from './command-run.ts'
import type { CommandCall } from './commands.ts'
import { exitCodes } from './exit-codes.ts'
import { print, printRecord } from './output.ts'
import { NO_PROGRAM, programFault } from './run-program.ts'
import { runWithEnd, type UseRun } from './run-with-end.ts'

export const nameOf = ({ values }: CommandCall) => values['cluster-name'] ?? 'the cluster'

export function reportUnusedAccess(call: CommandCall): void {
  if (!call.command.length && (call.values['api-access'] ?? 'none') !== 'none')
    print(call, '--api-access has no effect without a command after --.')
}

/** A run of an action from the command line, which Ctrl-C cancels. */
export function startRun({ command }: Pick<OperationDefinition, 'command'>, call: CommandCall) {
  // Worded later, because a command in them needs AWS's time.
  const words = () => command?.onCancel?.(nameOf(call), call) ?? ([RESUME, undefined] as const)
  const next = () => words()[0]
  const lastWords = () => words()[1] ?? next()
  const use: UseRun = () => Promise.resolve({ exitCode: exitCodes.done })
  return { call, session: newSession(), signal: cancelledBySignals(next, lastWords), use, lastWords }
}

/** Runs an action, and its post step if it has one. */
export async function runCommand(action: OperationDefinition, call: CommandCall): Promise<number> {
  const inputs = parseInputs(action.inputs, call.values)
  const run = startRun(action, call)
  return conclude(run, await runWithEnd(action, inputs, run))
}

/** Reports a program that does not exist before anything is created for it. @returns whether it is missing */
export function reportMissingProgram(call: CommandCall): boolean {
  const [program] = call.command
  const error = program === undefined ? undefined : programFault(program)
  if (!error) return false
  if (call.output === 'json') printRecord(call, 'result', { exitCode: NO_PROGRAM, outputs: {}, error })
  else process.stderr.write(`${error}\n`)
  return true
}
