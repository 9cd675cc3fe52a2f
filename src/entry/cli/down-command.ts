import { teardown } from '../../operations/down/definition.ts'
import { systemClock } from '../../runtime/clock.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { runs } from '../runs.ts'
import { cancelledBySignals } from './cancel.ts'
import type { Call } from './commands.ts'
import { exitCodes } from './exit-codes.ts'
import { isLive, print } from './output.ts'
import { createKit } from './run-action.ts'
import { runCommand } from './run-commands.ts'
import { newSession } from './run-with-end.ts'
import { quietScreen } from './screen/screen.ts'

const GRACE_SECONDS = 10

/**
 * Deletes a cluster. A person at a terminal first gets time to notice that it is a long-lived one. A question instead would block scripts
 * that run in a terminal, as all of Buildkite's do, and leave their machines running.
 */
export async function downCommand(call: Call): Promise<number> {
  const inputs = parseInputs(teardown.inputs, call.values)
  if (isLive(call) && !inputs['dry-run']) {
    const signal = cancelledBySignals('Nothing was deleted.')
    const kit = createKit(
      newSession(),
      quietScreen(() => {}),
      signal,
    )
    const warning = await (await runs()).describeLongLived(inputs, kit)
    if (warning && !signal.aborted) {
      print(call, `${warning} Deleting it in ${GRACE_SECONDS} s. Press Ctrl-C to keep it.`)
      await systemClock.sleep(GRACE_SECONDS * 1000, signal).catch(() => undefined)
    }
    if (signal.aborted) {
      print(call, '\nCancelled. Nothing was deleted.')
      return exitCodes.cancelled
    }
  }
  return await runCommand(teardown, call)
}
