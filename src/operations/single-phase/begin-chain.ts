import { passOnSettings } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import { finishRestore } from '../../context/resolve-settings.ts'
import { withAllUnknown } from '../../context/unknown-settings.ts'
import { withBuiltImages } from '../../features/container-images/phases/with-images.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { storeRegistries } from '../../phases/nodes/install-on.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import type { Operation } from '../frame/operation.ts'
import { type CostOutput, estimateAndReportCost } from '../frame/outputs.ts'
import { runStart } from '../start/run-start.ts'
import { type UpPlan, upPlanner } from '../up/plan-up.ts'

/** Without the input, `teardown` in config deletes nothing: the next phases may run in other jobs. */
type ProvisionInputs = Parsed<{ readonly teardown?: string | undefined }>

/** The action provision-nodes. It has the plan of `up`, so it refuses the same runs before anything is created. */
export const beginChain: Operation<ProvisionInputs, UpPlan, CostOutput> = {
  ...upPlanner,
  name: 'provision-nodes',
  finishes: ['save', 'copy', 'creation', 'drill'],
  tolerates: ['removal', 'settings'],
  repairsRoles: true,
  isShort: () => true,
  async plan(given, inputs, requested) {
    const context = await withBuiltImages(given, (fault) =>
      given.log.info(`${fault}. Build it before ${step('install-cilium')}`),
    )
    return upPlanner.plan(inputs.teardown ? context : withoutTeardown(context), inputs, requested)
  },
  work(plan, inputs, io) {
    const startedAt = io.clock.now()
    const mayDelete = plan.mayDelete && inputs.teardown !== undefined
    const { restore, copy } = plan
    const start = { action: 'provision-nodes', restore, copy } as const
    // Without `teardown`, a workflow may give settings to its later steps.
    const provision = (context: Context) =>
      runStart(inputs.teardown ? withAllUnknown(context) : context, start)
    return {
      phases:
        restore || copy
          ? [(context) => runStart(context, start), finishRestore]
          : [provision, storeRegistries],
      duringPhases: (context) => estimateAndReportCost(context, io),
      async onSuccess(context) {
        const { changes, spec } = context
        const isLeftOnFailure = changes?.progress === 'new' && (!mayDelete || spec.teardown === 'never')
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

function withoutTeardown(context: Context): Context {
  const { log, spec } = context
  if (spec.teardown !== 'never' && !currentCloud().endsWithJob)
    log.warning(
      `teardown: ${spec.teardown} in config does not apply to this step. To apply it, set the step’s input teardown to config`,
    )
  return { ...context, spec: { ...spec, teardown: 'never' } }
}
