import type * as z from 'zod'
import type { LocalCloud } from '../../../local-cloud/client.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { openScreen } from '../../entry/cli/output.ts'
import { printError } from '../../entry/cli/printer.ts'
import { type Ending, openSession, runAction, type Session } from '../../entry/cli/run-action.ts'
import type { Screen } from '../../entry/cli/screen/screen.ts'
import type { ActionDefinition } from '../../runtime/define-action.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import type { LogEntry } from '../../runtime/log.ts'
import type { defaultCounts } from '../../settings/table/topology.ts'
import type { localInputs } from './local-inputs.ts'

/** What all steps of the command `local` share. */
export interface Stage {
  readonly call: CommandCall
  readonly options: z.output<z.ZodObject<typeof localInputs>> & ReturnType<typeof defaultCounts>
  readonly cloud: LocalCloud
  readonly signal: AbortSignal
  readonly directory: string
}

export interface LocalRun {
  readonly ending: Ending
  readonly session: Session
  readonly phases: ReturnType<Screen['end']>
  readonly seconds: number
}

/** The local cloud's prices are invented, and it is deleted with everything in it. */
const withoutCosts = ({ event }: LogEntry) => event?.type !== 'cost' && event?.type !== 'stays'

/** Runs an action on the local cloud. */
export async function runStep(
  { call, signal, directory }: Stage,
  action: ActionDefinition,
  values: Record<string, string>,
): Promise<LocalRun> {
  const inputs = parseInputs(action.inputs, values)
  const session = openSession({ env: process.env, directory, hasPostStep: false })
  const screen = openScreen(call, withoutCosts)
  const started = performance.now()
  const ending = await runAction(action, inputs, { session, screen, signal })
  const phases = screen.end(!ending.failed)
  if (ending.failed) printError(ending.error)
  return { ending, session, phases, seconds: (performance.now() - started) / 1000 }
}
