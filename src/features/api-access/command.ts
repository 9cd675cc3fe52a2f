import { cancelledBySignals } from '../../entry/cli/cancel.ts'
import { conclude, newSession } from '../../entry/cli/command-run.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { exitCodes } from '../../entry/cli/exit-codes.ts'
import { print, printRecord } from '../../entry/cli/output.ts'
import { createIo } from '../../entry/cli/run-action.ts'
import { reportMissingProgram } from '../../entry/cli/run-command.ts'
import { NO_PROGRAM } from '../../entry/cli/run-program.ts'
import { runWithEnd, type UseRun } from '../../entry/cli/run-with-end.ts'
import { quietScreen } from '../../entry/cli/screen/screen.ts'
import { useProgram } from '../../entry/cli/use-program.ts'
import { apiAccessFault } from '../../operations/api-access.ts'
import { systemClock } from '../../runtime/clock.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { shellWord } from '../../runtime/quote.ts'
import type { kubeconfig } from './definition.ts'

/** Connects to a cluster's API for the user's command, or until Ctrl-C. */
export async function kubeconfigCommand(action: typeof kubeconfig, call: CommandCall): Promise<number> {
  const inputs = parseInputs(action.inputs, call.values)
  if (reportMissingProgram(call)) return NO_PROGRAM
  const lastWords = 'Closing the connection.'
  const signal = cancelledBySignals(lastWords)
  const run = {
    call: { ...call, output: call.output === 'json' ? ('json' as const) : ('quiet' as const) },
    session: newSession(),
    signal,
    use: call.command.length ? useProgram : keepConnected,
    lastWords,
  }
  const end = await runWithEnd(action, inputs, run)
  if (end.error && !call.command.length) print(call, end.error)
  return conclude(run, end)
}

const CHECK_EVERY_MS = 1_000

/** Keeps the connection for other terminals until Ctrl-C, or until the cluster is gone. */
const keepConnected: UseRun = async ({ call, session, signal }) => {
  const path = session.variables.get('KUBECONFIG')
  print(
    call,
    `\nIn another terminal:\n\n  export KUBECONFIG=${shellWord(path ?? '')}\n\nCtrl-C here closes the connection.`,
  )
  printRecord(call, 'ready', { kubeconfig: path })
  const io = createIo(
    session,
    quietScreen(() => {}),
    signal,
  )
  while (!signal.aborted) {
    const fault = apiAccessFault(io)
    if (fault !== undefined)
      return { exitCode: exitCodes.failed, error: `the connection has ended:\n${fault}` }
    await systemClock.sleep(CHECK_EVERY_MS, signal).catch(() => undefined)
  }
  return { exitCode: exitCodes.done }
}
