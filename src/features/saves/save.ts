import { warnAboutRemains } from '../../actions/teardown/remains.ts'
import { assertDeletable, teardown } from '../../actions/teardown/teardown.ts'
import { namedOwner } from '../../context/assert-owner.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import type { TeardownContext } from '../../context/teardown-context.ts'
import { endOf, neverExpires } from '../../decisions/state/expiry.ts'
import { foreignOwner, runRepository } from '../../decisions/state/owner.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { endJob } from '../../operations/end-job.ts'
import { operate } from '../../operations/operate.ts'
import type { Operation, Plan } from '../../operations/operation.ts'
import { withClusterLease } from '../../operations/with-cluster-lease.ts'
import type { ActionIo, EndedStep } from '../../runtime/define-action.ts'
import { firstLineOf, JobFailure, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { NOT_GIVEN, type Parsed } from '../../runtime/inputs.ts'
import { settingOf, step } from '../../runtime/next-step.ts'
import { readRequest } from '../../settings/read-request.ts'
import { resolveSettings } from '../../settings/resolve-settings.ts'
import { undoInterruptedSave } from './resume-original.ts'
import { findSaveOfDeleted, saveCluster } from './save-cluster.ts'
import { lifetimeAfter, newestSave } from './saved-cluster.ts'
import { findSaves } from './saves.ts'

type SaveActionInputs = Parsed<{ as: string; then: 'start' | 'delete'; ttl: number }>
type SaveOutput = 'saved' | 'image-ids' | 'expires-at'

const deletionOf = (context: Context): TeardownContext => ({
  ...context,
  cluster: context.spec.clusterName,
  timeout: context.spec.timeout,
  reason: { because: 'named', by: 'then' },
})

type SaveInputs = SaveActionInputs & { readonly isTtlGiven: boolean }

const save: Operation<SaveInputs, Plan, SaveOutput> = {
  name: 'save',
  intent: 'save',
  finishes: ['save'],
  tolerates: ['settings'],
  async plan(context, inputs) {
    await assertReplaceable(context, inputs.as)
    if (inputs.then === 'delete') await assertDeletable(deletionOf(context))
    return { steps: [] }
  },
  work: (_, inputs, io) => ({
    phases: [{ name: 'save', run: (context) => saveThen(context, inputs, io) }],
  }),
}

/** @throws UserError if the save would replace that of another repository */
async function assertReplaceable(context: Context, name: string): Promise<void> {
  const { aws, run } = context
  const { creator } = newestSave(await findSaves(aws, name), name) ?? {}
  const owner = foreignOwner(creator && runRepository(creator), { ...run, run: run.id }, namedOwner(context))
  if (owner)
    throw new UserError(`the saved cluster ${name} belongs to ${owner}, and this save would replace it`, {
      code: 'save-owned',
      hint: `Nothing was changed. Choose another name, or set ${settingOf('cluster-owner', owner)}.`,
    })
}

/** Saves a cluster, and then starts it again or deletes it. */
export function runSave(inputs: SaveActionInputs, io: ActionIo<SaveOutput>): Promise<Plan> {
  // `ttl` is that of the save: the cluster keeps its own.
  const { ttl = NOT_GIVEN, ...given } = inputs.given
  return operate(save, { ...inputs, given, isTtlGiven: ttl !== NOT_GIVEN }, io)
}

/** After `then: delete` the save is the only copy, so it keeps the data as long as the cluster would have. In seconds. */
function defaultLifetime({ changes, clock }: ResolvedContext, { then, ttl }: SaveInputs): number {
  const end = then === 'delete' && endOf(changes.view)
  // Without protection, only a cluster in a local cloud has no end, and its saves go with that cloud.
  return end && !neverExpires(end) ? Math.max(ttl, Math.ceil((end - clock.now()) / 1000)) : ttl
}

async function saveThen(
  context: ResolvedContext,
  inputs: SaveInputs,
  io: ActionIo<SaveOutput>,
): Promise<void> {
  const { as: name } = inputs
  const lifetime = inputs.isTtlGiven
    ? inputs.ttl
    : lifetimeAfter(await findSaves(context.aws, name), defaultLifetime(context, inputs))
  const earlier = inputs.then === 'delete' ? await findSaveOfDeleted(context, name) : undefined
  const save = earlier ?? (await saveCluster(context, { name, lifetime, restart: inputs.then === 'start' }))
  io.output('saved', save.id)
  io.output('image-ids', JSON.stringify(save.images.map(({ id }) => id)))
  io.output('expires-at', timeTag(save.expiresAt))
  context.log.notice(
    `${save.cluster} was saved at ${timeTag(save.savedAt)}. You can start copies with ${settingOf('from', name)} until ${timeTag(save.expiresAt)}`,
    OUTCOME,
  )
  if (inputs.then !== 'delete') return
  await teardown(deletionOf(context)).catch(async (error: unknown) => {
    await warnAboutRemains(deletionOf(context), error)
    throw error
  })
}

/** At the end of the job: starts the cluster again if the save was cancelled. */
export const endSave = (io: ActionIo<string>, ended: EndedStep): Promise<void> =>
  endJob(io, ended, async ({ clusterName: cluster, awsRegion, timeout }) => {
    const { spec, requested } = readRequest({ 'cluster-name': cluster, 'aws-region': awsRegion, timeout })
    await withClusterLease(spec, { ...io, log: io.log.scoped('save') }, async (context) =>
      undoInterruptedSave(await resolveSettings(context, requested, 'save')),
    ).catch((cause: unknown) => {
      throw new JobFailure(`${cluster} may still be stopped: ${firstLineOf(cause)}`, {
        code: 'cluster-not-resumed',
        cause,
        hint: `To start it, run ${step('cluster')}.`,
      })
    })
  })
