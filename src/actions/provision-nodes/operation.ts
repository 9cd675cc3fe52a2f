import { passOnSettings } from '../../context/chain.ts'
import type { ResolvedContext } from '../../context/context.ts'
import type { Operation } from '../../operations/operation.ts'
import type { CostOutput } from '../../operations/outputs.ts'
import { type ProvisionInputs, provisionPlanner, type UpPlan } from '../../operations/plan-start.ts'
import { runStart } from '../../operations/run-start.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { storeRegistries } from '../../phases/nodes/install-on.ts'
import { finishRestore } from '../../settings/store-settings.ts'
import { withAllUnknown } from '../../settings/unknown-settings.ts'

/** The action provision-nodes, the first of the six. */
export const beginChain: Operation<ProvisionInputs, UpPlan, CostOutput> = {
  ...provisionPlanner,
  isShort: () => true,
  work(plan, inputs, io) {
    const startedAt = io.clock.now()
    const mayDelete = plan.mayDelete && inputs.teardown !== undefined
    const { restore, copy } = plan
    const start = { action: 'provision-nodes', restore, copy, costIo: io } as const
    // Without `teardown`, a workflow may give settings to its later steps.
    const provision = (context: ResolvedContext) =>
      runStart(inputs.teardown ? withAllUnknown(context) : context, start)
    return {
      phases:
        restore || copy
          ? [(context) => runStart(context, start), finishRestore]
          : [provision, storeRegistries],
      async onSuccess(context) {
        const { changes, spec } = context
        const isLeftOnFailure = changes.progress === 'new' && (!mayDelete || spec.teardown === 'never')
        const chain = {
          startedAt,
          isContinued: false,
          isNew: plan.isNew,
          isRestored: Boolean(plan.restore),
          isLeftOnFailure,
        }
        passOnSettings(context, io.env, { step: 'provision-nodes', given: inputs.given, start: chain })
      },
      onFailure: holdOnFailure,
      explainsFailure: true,
      mayDelete,
    }
  },
}
