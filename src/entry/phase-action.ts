import type * as z from 'zod'
import type { PhaseName } from '../operations/single-phase.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { inputsFor } from '../settings/table/inputs.ts'
import { defineOperation, endJob, type OperationDefinition, runInFrame } from './define-operation.ts'
import { inputsOf } from './inputs-of.ts'
import { clusterOutputs, failureOutput } from './outputs.ts'

type PhaseInputs<Name extends PhaseName> = z.ZodObject<ReturnType<typeof inputsFor<'on-cluster' | Name>>>

/** An action that is one phase of the chain, after provision-nodes. */
export const phaseAction = <Name extends PhaseName>(metadata: {
  id: Name
  name: string
  description: string
  icon: string
  outputs?: Record<string, string>
}): OperationDefinition<PhaseInputs<Name>> =>
  defineOperation({
    ...metadata,
    inputs: inputsOf(inputsFor<'on-cluster' | Name>('on-cluster', metadata.id)),
    outputs: { ...clusterOutputs, ...metadata.outputs, ...failureOutput },
    run: async (given, io): Promise<unknown> =>
      runInFrame(
        (await import('../operations/single-phase.ts')).singlePhase(metadata.id, given.given, io.env),
        given,
        io as ActionIo<string>,
      ),
    post: endJob,
  })
