import { canAsk, confirmByName } from '../../entry/cli/ask.ts'
import { conclude, runPrinted } from '../../entry/cli/command-run.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { exitCodeOf, exitCodes } from '../../entry/cli/exit-codes.ts'
import { print } from '../../entry/cli/output.ts'
import { startRun } from '../../entry/cli/run-command.ts'
import { runWithEnd } from '../../entry/cli/run-with-end.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import type { recover } from './definition.ts'

/** Recovers a cluster. A person at a terminal sees what would be lost, and is asked. */
export async function recoverCommand(action: typeof recover, call: CommandCall): Promise<number> {
  const inputs = parseInputs(action.inputs, call.values)
  const run = startRun(action, call)
  const { session, signal } = run
  if (inputs.confirm || inputs['dry-run'] || !canAsk(call))
    return conclude(run, await runWithEnd(action, inputs, run))

  const shown = await runPrinted(action, { ...inputs, 'dry-run': true }, run)
  const confirmedSteps = session.outputs.get('steps')
  if (shown.failed || signal.aborted || confirmedSteps === '[]') return exitCodeOf(shown, session, signal)
  const confirm = inputs['cluster-name']
  if (await confirmByName(confirm, signal))
    return conclude(run, await runWithEnd(action, { ...inputs, confirm, confirmedSteps }, run))
  print(call, '\nNot confirmed. Nothing was changed.')
  return signal.aborted ? exitCodes.cancelled : exitCodes.failed
}
