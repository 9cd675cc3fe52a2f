import { cancelledBySignals } from '../../entry/cli/cancel.ts'
import { conclude, newSession, runPrinted } from '../../entry/cli/command-run.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { exitCodeOf } from '../../entry/cli/exit-codes.ts'
import { describeKeptCluster, describeStays, describeUnknown } from '../../entry/cli/kept-cluster.ts'
import { print } from '../../entry/cli/output.ts'
import { nameOf, reportMissingProgram, reportUnusedAccess } from '../../entry/cli/run-command.ts'
import { NO_PROGRAM } from '../../entry/cli/run-program.ts'
import { runWithEnd, type UseRun } from '../../entry/cli/run-with-end.ts'
import { useProgram } from '../../entry/cli/use-program.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import type { InputsOf, IoOf } from '../../runtime/define-action.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { previewSpec } from '../../settings/read-request.ts'
import { awaitsVerdict, finishVerification } from '../verify-ha/finish-verification.ts'
import type { cluster } from './definition.ts'

/** Creates a cluster, runs the user's command with it, and then the action's post step. */
export async function upCommand(action: typeof cluster, call: CommandCall): Promise<number> {
  const name = nameOf(call)
  const inputs = parseInputs(action.inputs, {
    ...call.values,
    // Without a command nothing would use the connection.
    ...(call.command.length ? {} : { 'api-access': 'none' }),
  })
  if (reportMissingProgram(call)) return NO_PROGRAM
  reportUnusedAccess(call)
  const { teardown, machines } = previewSpec(inputs.given)
  const lastWords = () => describeUnknown(name, sourceFor({ machines }).isCharged)
  const exception = teardown === 'always' ? '' : ', unless it worked before'
  const signal = cancelledBySignals(
    teardown === 'never'
      ? 'Checking what exists.'
      : `Deleting ${name} now${exception} (teardown: ${teardown}). Press Ctrl-C again to skip this.`,
    lastWords,
  )
  const run = { call, session: newSession(), signal, use: useThenVerify(action, inputs), lastWords }
  const end = await runWithEnd(action, inputs, run)
  const { error, cleanup, isBillable } = end
  // The last lines: what failed, then what costs money.
  if (error && (call.command.length || teardown !== 'never')) print(call, `\n${error}`)
  const expiresAt = run.session.outputs.get('expires-at')
  if (cleanup.result === 'failed') print(call, `\n${lastWords()}`)
  else if (cleanup.result === 'kept') print(call, describeStays(cleanup.cluster, { failed: !signal.aborted }))
  else if (cleanup.result === 'none' && expiresAt && !end.hasMainStepFailed && !signal.aborted)
    print(call, describeKeptCluster(name, { expiresAt, costs: isBillable }))
  return conclude(run, end)
}

/** Runs the user's command. With `wait-for: nodes` the verdict comes after it, before the cluster is deleted. */
const useThenVerify =
  (action: typeof cluster, inputs: InputsOf<typeof cluster>): UseRun =>
  async (run) => {
    const used = await useProgram(run)
    if (inputs['wait-for'] === 'verified' || run.signal.aborted) return used
    const verify = {
      ...action,
      run: (_: unknown, io: IoOf<typeof cluster>) =>
        awaitsVerdict(io) ? finishVerification(io) : Promise.resolve(),
    }
    const ending = await runPrinted(verify, inputs, run)
    if (!ending.failed) return used
    const exitCode = used.exitCode || exitCodeOf(ending, run.session, run.signal)
    return { exitCode, error: used.error ?? firstLineOf(ending.error) }
  }
