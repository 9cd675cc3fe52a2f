import { printFailure } from './command-run.ts'
import { exitCodes } from './exit-codes.ts'
import { runProgram } from './run-program.ts'
import type { UseRun } from './run-with-end.ts'

/** Runs the user's command with the cluster. */
export const useProgram: UseRun = async ({ call, session, signal }) => {
  if (!call.command.length) return { exitCode: exitCodes.done }
  const variables = Object.fromEntries(session.variables)
  const { exitCode, signal: killer } = await runProgram(call.command, { ...process.env, ...variables })
  if (signal.aborted) {
    printFailure(call, signal.reason)
    // A program that ended in its own way after the signal has its own exit code.
    return { exitCode: killer ? exitCodes.cancelled : exitCode || exitCodes.cancelled }
  }
  if (!exitCode) return { exitCode }
  return { exitCode, error: `${call.command[0]} failed with exit code ${exitCode}` }
}
