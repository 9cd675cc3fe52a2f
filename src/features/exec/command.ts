import * as z from 'zod'
import type { ContextIo } from '../../context/open-context.ts'
import { MAX_SCRIPT_BYTES } from '../../decisions/values/script.ts'
import { cancelledBySignals } from '../../entry/cli/cancel.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { exitCodes } from '../../entry/cli/exit-codes.ts'
import { isLive, openScreen } from '../../entry/cli/output.ts'
import { jsonLine, printError } from '../../entry/cli/printer.ts'
import { createIo, openSession } from '../../entry/cli/run-action.ts'
import { describeError, UserError } from '../../runtime/errors.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { flush, isClosedByReader, outputError } from '../../runtime/lost-output.ts'
import type { ExecInputs } from './definition.ts'
import { type ExecOptions, execOnNodes } from './exec.ts'
import { printOutput } from './exec-output.ts'
import { describeFailures, EXIT_CODES, exitCodeOfAll, type NodeResult } from './node-results.ts'
import { readStdin } from './read-stdin.ts'

/** Runs a program on nodes, and exits with the highest of their exit codes. */
export async function execCommand(options: ExecInputs, call: CommandCall): Promise<number> {
  const inputs = { ...parseCall(options, call), asOf: call.asOf }
  const signal = cancelledBySignals(
    'Stopping the command on the nodes.',
    'The command may continue on the nodes until its timeout.',
  )
  const isJson = call.output === 'json'
  // The log is on stderr, unless it is JSON.
  const target = isJson
    ? { ...call, command: [] }
    : isLive(call)
      ? call
      : { ...call, output: 'quiet' as const }
  const screen = openScreen(target, () => true)
  const io = createIo(openSession({ env: process.env, directory: '', hasPostStep: false }), screen, signal)
  try {
    const nodes = await runWithStdin(call, inputs, {
      ...io,
      log: isLive(call) ? io.log.scoped('exec') : io.log,
    })
    const [exitCode, failures] = [exitCodeOfAll(nodes), describeFailures(nodes)]
    screen.end(!failures)
    if (isJson) return await printResult({ exitCode, nodes, error: failures })
    const fault = await printOutput(nodes, inputs.on).then(
      () => undefined,
      (error: unknown) => error,
    )
    if (fault) printError(fault)
    if (failures) printError(new UserError(failures, { code: 'command-failed' }))
    return exitCode || (fault || isOutputLost() ? EXIT_CODES.incomplete : 0)
  } catch (error) {
    screen.end(false)
    const exitCode = signal.aborted ? exitCodes.cancelled : exitCodes.failed
    if (isJson) return await printResult({ exitCode, nodes: [], error: describeError(error) })
    printError(error)
    return exitCode
  }
}

/** Input that no node has read stays in stdin, if possible. */
async function runWithStdin(call: CommandCall, options: ExecOptions, io: ContextIo): Promise<NodeResult[]> {
  const { input, putBack } = await readStdin(io)
  const nodes = await execOnNodes(options, { arguments: call.command, input }, io).catch((error: unknown) => {
    putBack()
    throw error
  })
  if (!nodes.some(({ readInput }) => readInput) && !putBack())
    io.log.warning(
      'the command did not read its input, which is now used up. In a loop that reads stdin, add </dev/null to exec',
    )
  return nodes
}

/** @throws UserError with all faults */
function parseCall(options: ExecInputs, { values, command }: CommandCall) {
  const schema = z.object(options).superRefine(
    (_, context) => {
      if (!command.length) context.addIssue('the command is missing. Put it after --, as in -- uptime')
      if (Buffer.byteLength(JSON.stringify(command)) > MAX_SCRIPT_BYTES)
        context.addIssue(
          `the command has more than ${MAX_SCRIPT_BYTES} bytes. Have it download large files instead`,
        )
    },
    { when: () => true },
  )
  return parseInputs(schema, values)
}

async function printResult(result: { exitCode: number; nodes: NodeResult[]; error: string | undefined }) {
  process.stdout.write(jsonLine({ type: 'result', outputs: {}, ...result }))
  await flush(process.stdout)
  return result.exitCode || (isOutputLost() ? EXIT_CODES.incomplete : 0)
}

const isOutputLost = (): boolean =>
  [process.stdout, process.stderr].map(outputError).some((error) => error && !isClosedByReader(error))
