import { conclude } from '../../entry/cli/command-run.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { print } from '../../entry/cli/output.ts'
import { reportMissingProgram, reportUnusedAccess, startRun } from '../../entry/cli/run-command.ts'
import { NO_PROGRAM } from '../../entry/cli/run-program.ts'
import { runWithEnd } from '../../entry/cli/run-with-end.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { shellWord } from '../../runtime/quote.ts'
import type { upgrade } from './definition.ts'

/** Upgrades a cluster while the user's command runs, whose exit code counts. */
export async function upgradeCommand(action: typeof upgrade, call: CommandCall): Promise<number> {
  const hasCommand = call.command.length > 0
  const inputs = parseInputs(action.inputs, {
    ...call.values,
    ...(hasCommand ? { run: call.command.map(shellWord).join(' ') } : { 'api-access': 'none' }),
  })
  if (reportMissingProgram(call)) return NO_PROGRAM
  reportUnusedAccess(call)
  // The command writes to the terminal too.
  const run = startRun(action, hasCommand && call.output === 'live' ? { ...call, output: 'plain' } : call)
  const end = await runWithEnd(action, inputs, run)
  if (end.error && hasCommand) print(call, `\n${end.error}`)
  return conclude(run, {
    ...end,
    exitCode: Number(run.session.outputs.get('exit-code') ?? 0) || end.exitCode,
  })
}
