import type * as z from 'zod'
import type { WithoutName } from '../../runtime/define-action.ts'
import { allActions } from '../all-actions.ts'
import type { CommandDefinition, OperationDefinition } from '../define-operation.ts'
import { localCommand, setupCommand } from '../other-entry-points.ts'
import { asOfOption, takesAsOf } from './as-of.ts'
import { commandGroups } from './command-groups.ts'
import type { CommandLine } from './command-line.ts'
import { reportInputs } from './report-inputs.ts'

/** The arguments of a command, and its output format. */
export interface CommandCall extends CommandLine {
  readonly output: 'json' | 'plain' | 'live' | 'quiet' | 'bare'
  /** `--as-of`, in milliseconds since the epoch. */
  readonly asOf?: number | undefined
}

export interface Command {
  readonly name: string
  readonly summary: string
  readonly examples: readonly string[]
  /** Its options, described like the inputs of an action. */
  readonly inputs: z.ZodRawShape
  /** The option that an argument without dashes sets. */
  readonly word?: string
  /** The option that further arguments fill, as a list. */
  readonly moreWords?: string
  readonly withoutName?: WithoutName | undefined
  /** Whether it runs a user's command, after `--`, with access to the cluster. */
  readonly takesCommand?: boolean
  /** Resolves to the exit code. */
  run(call: CommandCall): Promise<number>
}

function toCommand(action: OperationDefinition, { omit = [], ...command }: CommandDefinition): Command {
  const ofAction = Object.entries(action.inputs.shape).filter(([name]) => !omit.includes(name))
  return {
    withoutName: action.withoutName,
    // Imported on demand, to keep --help fast.
    run: async (call) => (await import('./run-command.ts')).runCommand(action, call),
    ...command,
    inputs: {
      ...(command.inputs ?? Object.fromEntries(ofAction)),
      ...(takesAsOf(command.name) && asOfOption),
    },
  }
}

const WITHOUT_ACTION: readonly Command[] = [
  {
    name: 'report',
    summary: 'Show a report from verify, and convert it to HTML.',
    examples: ['report ha-report.json'],
    inputs: reportInputs,
    word: 'report',
    run: async (call) => (await import('./run-report.ts')).runReport(call),
  },
  setupCommand,
  localCommand,
]

const ORDER = Object.values(commandGroups).flat()

export const commands: readonly Command[] = [
  ...allActions.flatMap((action) => (action.command ? toCommand(action, action.command) : [])),
  ...WITHOUT_ACTION,
].toSorted((a, b) => ORDER.indexOf(a.name) - ORDER.indexOf(b.name))
