import { previewSpec } from '../../context/read-spec.ts'
import { kubeconfig } from '../../operations/kubeconfig/definition.ts'
import { cluster } from '../../operations/up/definition.ts'
import { upgrade } from '../../operations/upgrade/definition.ts'
import { systemClock } from '../../runtime/clock.ts'
import type { ActionDefinition, InputsOf, KitOf } from '../../runtime/define-action.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import { runs } from '../runs.ts'
import { cancelledBySignals } from './cancel.ts'
import { shellWord } from './command-wording.ts'
import type { Call } from './commands.ts'
import { exitCodeOf, exitCodes } from './exit-codes.ts'
import { describeKeptCluster, describeStays, describeUnknown } from './kept-cluster.ts'
import { print, printRecord } from './output.ts'
import { createKit } from './run-action.ts'
import { NO_PROGRAM, programFault } from './run-program.ts'
import { conclude, newSession, runPrinted, runWithEnd, type Use, useProgram } from './run-with-end.ts'
import { quietScreen } from './screen/screen.ts'

const nameOf = ({ values }: Call) => values['cluster-name'] ?? 'the cluster'

/** Creates a cluster, runs the user's command with it, and then the action's post step. */
export async function runUp(call: Call): Promise<number> {
  const name = nameOf(call)
  const inputs = parseInputs(cluster.inputs, {
    ...call.values,
    // Without a command nothing would use the connection.
    ...(call.command.length ? {} : { 'api-access': 'none' }),
  })
  if (isMissing(call)) return NO_PROGRAM
  reportUnusedAccess(call)
  const { teardown, machines, awsRegion: region } = previewSpec(inputs.given)
  const lastWords = describeUnknown(name, region, machines === 'ec2')
  const signal = cancelledBySignals(
    teardown === 'never'
      ? 'Checking what exists.'
      : `Deleting ${name} now${teardown === 'always' ? '' : ', unless it worked before'} (teardown: ${teardown}). Press Ctrl-C again to skip this.`,
    lastWords,
  )
  const run = { call, session: newSession(), signal, use: useThenVerify(inputs), lastWords }
  const end = await runWithEnd(cluster, inputs, run)
  const { error, left, costs } = end
  // The last lines: what failed, then what costs money.
  if (error && (call.command.length || teardown !== 'never')) print(call, `\n${error}`)
  const expiresAt = run.session.outputs.get('expires-at')
  if (left === 'unknown') print(call, `\n${lastWords}`)
  else if (typeof left === 'object') print(call, describeStays(left, { region, failed: !signal.aborted }))
  else if (!left && expiresAt && !end.failed && !signal.aborted)
    print(call, describeKeptCluster(name, { expiresAt, region, costs }))
  return conclude(run, end)
}

function reportUnusedAccess(call: Call): void {
  if (!call.command.length && (call.values['api-access'] ?? 'none') !== 'none')
    print(call, '--api-access has no effect without a command after --.')
}

/** Runs the user's command. With `wait-for: nodes` the verdict comes after it, before the cluster is deleted. */
const useThenVerify =
  (inputs: InputsOf<typeof cluster>): Use =>
  async (run) => {
    const used = await useProgram(run)
    if (inputs['wait-for'] === 'verified' || run.signal.aborted) return used
    const { finishVerification } = await runs()
    const verify = { ...cluster, run: (_: unknown, kit: KitOf<typeof cluster>) => finishVerification(kit) }
    const ending = await runPrinted(verify, inputs, run)
    if (!ending.failed) return used
    const exitCode = used.exitCode || exitCodeOf(ending, run.session, run.signal)
    return { exitCode, error: used.error ?? firstLineOf(ending.error) }
  }

const AGAIN = 'Run the same command again to resume.'

/** What a command says after Ctrl-C, and after a second one, which skips its cleanup. */
const cancelWords = (call: Call, name = nameOf(call)): Record<string, readonly string[]> => ({
  scale: [AGAIN, `A node may be partly removed. ${AGAIN}`],
  upgrade: [AGAIN, `A node may be in the middle of its upgrade. ${AGAIN}`],
  'bake-image': [
    'Deleting the temporary machine. Press Ctrl-C again to leave it for the next sweep.',
    'The temporary machine stays, and costs money, until you run rke2-action sweep.',
  ],
  save: [
    `Starting ${name} again, if it is stopped. Press Ctrl-C again to skip this.`,
    `${name} may be stopped. Run the same command again to finish the save, or ${step('cluster')} to start it.`,
  ],
  teardown: [describeUnknown(name, call.values['aws-region'])],
})

/** A run of an action from the command line, which Ctrl-C cancels. */
export function startRun({ id }: ActionDefinition, call: Call) {
  const [next = AGAIN, lastWords = next] = cancelWords(call)[id] ?? []
  const use: Use = () => Promise.resolve({ exitCode: exitCodes.done })
  return { call, session: newSession(), signal: cancelledBySignals(next, lastWords), use, lastWords }
}

/** Runs an action, and its post step if it has one. */
export async function runCommand(action: ActionDefinition, call: Call): Promise<number> {
  const inputs = parseInputs(action.inputs, call.values)
  const run = startRun(action, call)
  return conclude(run, await runWithEnd(action, inputs, run))
}

/** Upgrades a cluster while the user's command runs, whose exit code counts. */
export async function runUpgrade(call: Call): Promise<number> {
  const hasCommand = call.command.length > 0
  const inputs = parseInputs(upgrade.inputs, {
    ...call.values,
    ...(hasCommand ? { run: call.command.map(shellWord).join(' ') } : { 'api-access': 'none' }),
  })
  if (isMissing(call)) return NO_PROGRAM
  reportUnusedAccess(call)
  // The command writes to the terminal too.
  const run = startRun(upgrade, hasCommand && call.output === 'live' ? { ...call, output: 'plain' } : call)
  const end = await runWithEnd(upgrade, inputs, run)
  if (end.error && hasCommand) print(call, `\n${end.error}`)
  return conclude(run, {
    ...end,
    exitCode: Number(run.session.outputs.get('exit-code') ?? 0) || end.exitCode,
  })
}

/** Connects to a cluster's API for the user's command, or until Ctrl-C. */
export async function runKubeconfig(call: Call): Promise<number> {
  const inputs = parseInputs(kubeconfig.inputs, call.values)
  if (isMissing(call)) return NO_PROGRAM
  const lastWords = 'Closing the connection.'
  const signal = cancelledBySignals(lastWords)
  const run = {
    call: { ...call, output: call.output === 'json' ? ('json' as const) : ('quiet' as const) },
    session: newSession(),
    signal,
    use: call.command.length ? useProgram : keepConnected,
    lastWords,
  }
  const end = await runWithEnd(kubeconfig, inputs, run)
  if (end.error && !call.command.length) print(call, end.error)
  return conclude(run, end)
}

const CHECK_EVERY_MS = 1_000

/** Keeps the connection for other terminals until Ctrl-C, or until the cluster is gone. */
const keepConnected: Use = async ({ call, session, signal }) => {
  const { apiAccessFault } = await runs()
  const path = session.variables.get('KUBECONFIG')
  print(call, `\nIn another terminal:\n\n  export KUBECONFIG=${path}\n\nCtrl-C here closes the connection.`)
  printRecord(call, 'ready', { kubeconfig: path })
  const kit = createKit(
    session,
    quietScreen(() => {}),
    signal,
  )
  while (!signal.aborted) {
    const fault = apiAccessFault(kit)
    if (fault !== undefined)
      return { exitCode: exitCodes.failed, error: `the connection has ended:\n${fault}` }
    await systemClock.sleep(CHECK_EVERY_MS, signal).catch(() => undefined)
  }
  return { exitCode: exitCodes.done }
}

/** Reports a program that does not exist before anything is created for it. */
function isMissing(call: Call): boolean {
  const [program] = call.command
  const error = program === undefined ? undefined : programFault(program)
  if (!error) return false
  if (call.output === 'json') printRecord(call, 'result', { exitCode: NO_PROGRAM, outputs: {}, error })
  else process.stderr.write(`${error}\n`)
  return true
}
