import { canAsk, confirmByName } from '../../entry/cli/ask.ts'
import { cancelledBySignals } from '../../entry/cli/cancel.ts'
import { newSession } from '../../entry/cli/command-run.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { exitCodes } from '../../entry/cli/exit-codes.ts'
import { isLive, print } from '../../entry/cli/output.ts'
import { createIo } from '../../entry/cli/run-action.ts'
import { runCommand } from '../../entry/cli/run-command.ts'
import { quietScreen } from '../../entry/cli/screen/screen.ts'
import { systemClock } from '../../runtime/clock.ts'
import { compact } from '../../runtime/compact.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import type { teardown } from './definition.ts'
import { describeLoss } from './describe-loss.ts'

const GRACE_SECONDS = 10

/** Deletes a cluster. A person at a terminal is asked before data is erased, and gets time to notice that the cluster is a long-lived one. */
export async function downCommand(action: typeof teardown, call: CommandCall): Promise<number> {
  const inputs = parseInputs(action.inputs, call.values)
  if (inputs['dry-run'] || inputs.confirm || !(isLive(call) || canAsk(call))) return runCommand(action, call)
  const signal = cancelledBySignals('Nothing was deleted.')
  const io = createIo(
    newSession(),
    quietScreen(() => {}),
    signal,
  )
  const { place, data, lifetime } = await describeLoss(inputs, { ...io, asOf: call.asOf }, canAsk(call))
  if (data && !signal.aborted) {
    print(call, compact([place, compact([lifetime, data]).join(' ')]).join('\n'))
    if (!(await confirmByName(inputs['cluster-name'], signal)) && !signal.aborted) {
      print(
        call,
        `\nNot confirmed. Nothing was deleted. In a script, add --confirm ${inputs['cluster-name']}.`,
      )
      return exitCodes.failed
    }
  } else if (lifetime && isLive(call) && !signal.aborted) {
    print(call, `${place}\n${lifetime} Deleting it in ${GRACE_SECONDS} s. Press Ctrl-C to keep it.`)
    await systemClock.sleep(GRACE_SECONDS * 1000, signal).catch(() => undefined)
  }
  if (!signal.aborted) return runCommand(action, call)
  print(call, '\nCancelled. Nothing was deleted.')
  return exitCodes.cancelled
}
