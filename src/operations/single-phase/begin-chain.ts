import { withAllUnknown } from '../../compat/context/earlier-settings.ts'
import { passOnSettings } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import { runPhases } from '../../context/phase.ts'
import { withBuiltImages } from '../../features/container-images/phases/with-images.ts'
import { publishPorts } from '../../features/local/phases/on-runner.ts'
import { undoInterruptedSave } from '../../features/saves/phases/resume-original.ts'
import { afterJoins } from '../../phases/cluster.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { storeRegistries } from '../../phases/nodes/install-on.ts'
import { provisionNodes } from '../../phases/provision-nodes.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import type { Operation } from '../frame/operation.ts'
import { type CostOutput, estimateAndReportCost } from '../frame/outputs.ts'
import { type UpPlan, upPlanner } from '../up/plan-up.ts'
import { startPhases } from '../up/up.ts'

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
    // Chains that were written for release ebf14cc4 or earlier have no input `teardown`, and may give settings to their later steps.
    const provision = (context: Context) =>
      runPhases([provisionNodes], inputs.teardown ? withAllUnknown(context) : context)
    return {
      phases: [
        // A restore and a copy have phases of their own. They all run here, and the next steps find their work done.
        ...(plan.restore || plan.copy
          ? [...startPhases(plan), afterJoins]
          : [undoInterruptedSave, provision, storeRegistries]),
        publishPorts,
      ],
      duringPhases: (context) => estimateAndReportCost(context, io),
      async onSuccess(context) {
        const { changes, spec } = context
        const isLeftOnFailure = changes?.progress === 'new' && (!mayDelete || spec.teardown === 'never')
        const start = {
          startedAt,
          isContinued: false,
          isNew: plan.isNew,
          isRestored: Boolean(plan.restore),
          isLeftOnFailure,
        }
        passOnSettings(context, io.env, { step: 'provision-nodes', given: inputs.given, start })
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
