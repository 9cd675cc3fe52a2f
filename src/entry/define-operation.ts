import type * as z from 'zod'
import type { Operation, Plan } from '../operations/operation.ts'
import type { ActionDefinition, ActionIo, EndedStep } from '../runtime/define-action.ts'
import type { Parsed } from '../runtime/inputs.ts'
import type { Command, CommandCall } from './cli/commands.ts'

// A definition imports its code only when it runs. That code, with the AWS clients, is two thirds of the program, so invalid inputs are
// reported sooner.

type Mandatory = 'name' | 'summary' | 'examples'

/** An operation on the command line. By default it has the action's inputs as options, and runs the action with its post step. */
export interface CommandDefinition extends Pick<Command, Mandatory>, Partial<Omit<Command, Mandatory>> {
  /** Inputs of the action that are not options. */
  readonly omit?: readonly string[]
  /** What it prints after Ctrl-C, and after a second one, which skips the cleanup. */
  onCancel?(cluster: string, call: CommandCall): readonly [first: string, second?: string]
  /** Whether advice to run it is only of use while the machines exist, which `local` deletes at its end. */
  readonly needsKeptCluster?: true
}

/** An action together with its command. One without a command is a phase of `up`, or a step of the reusable workflows. */
export interface OperationDefinition<Inputs extends z.ZodObject = z.ZodObject, Output extends string = string>
  extends ActionDefinition<Inputs, Output> {
  command?: CommandDefinition
}

/** Only infers the types of a definition. */
export const defineOperation = <Inputs extends z.ZodObject, Output extends string>(
  definition: OperationDefinition<Inputs, Output>,
): OperationDefinition<Inputs, Output> => definition

/** Runs an operation in the frame. */
export async function runInFrame<Inputs extends Parsed, Planned extends Plan, Output extends string>(
  operation: Operation<Inputs, Planned, Output>,
  inputs: NoInfer<Inputs>,
  io: ActionIo<NoInfer<Output>>,
): Promise<Planned> {
  const { operate } = await import('../operations/operate.ts')
  return operate(operation, inputs, io)
}

/** The post step of an operation that runs in the frame. */
export const endJob = async (io: ActionIo<string>, step: EndedStep): Promise<void> =>
  (await import('../operations/end-job.ts')).endJob(io, step)
