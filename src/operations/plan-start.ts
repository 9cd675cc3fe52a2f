import {
  assertDeletionAllowed,
  assertLifetimeChosen,
  assertProtectable,
  assertRestoreUnfinished,
  assertSameAddress,
  checkName,
} from '../actions/provision-nodes/check-request.ts'
import { assertSameVersion } from '../actions/provision-nodes/choose-version.ts'
import { findJobCluster } from '../context/chain.ts'
import type { Context, ResolvedContext } from '../context/context.ts'
import type { Copy } from '../context/copy.ts'
import type { ClusterNodes } from '../decisions/state/nodes.ts'
import { assertBucketExists } from '../features/backups/configure-backups.ts'
import { inheritBackupKeep } from '../features/backups/inherit-keep.ts'
import { prepareRestore } from '../features/backups/prepare-restore.ts'
import type { Restore } from '../features/backups/restore-faults.ts'
import { assertSnapshotsCanArrive } from '../features/backups/snapshot-settings.ts'
import { findBuiltImages, type ImagePhases, planImages } from '../features/container-images/with-images.ts'
import { assertRoomForPods } from '../features/scale/remove-nodes.ts'
import { readSurvivingNodes } from '../phases/known-clusters.ts'
import { lifecycleFor } from '../phases/machine-lifecycle.ts'
import { assertGroupsDefined } from '../phases/nodes/start-joining.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import type { Chain } from '../platform/github/job-files.ts'
import type { Env } from '../platform/github/job-store.ts'
import type { Given, Parsed } from '../runtime/inputs.ts'
import { step } from '../runtime/next-step.ts'
import { settingsOfStep } from '../settings/observe/step-settings.ts'
import type { Requested } from '../settings/resolve/request.ts'
import { type KnownSettings, parseSettings } from '../settings/stored/kept-settings.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'
import { type ChangePreview, previewChanges } from './changes.ts'
import type { Plan, Planner } from './operation.ts'
import type { PhaseName } from './single-phase.ts'
import { findUnused, keepReplaceable } from './unstarted.ts'

export interface UpPlan extends Plan {
  readonly restore?: Restore | undefined
  readonly copy?: Copy | undefined
  readonly images: ImagePhases
  /** Whether the cluster was not running before. */
  readonly isNew: boolean
  readonly mayDelete: boolean
  /** Set if `up` changes resources that exist, after its start. */
  readonly changes?: ChangePreview | undefined
}

type StartRequest = Requested & { readonly restore?: Restore }

/** What a step can do in a start, if that is less than `up` can. */
interface StartLimits {
  /** Default: `teardown` in the settings. */
  readonly teardown?: ClusterSpec['teardown']
  /** The items of `images` that can be checked now. Default: all. */
  readonly images?: readonly string[]
}

/** Checks that a start can run, and finds out whether it restores a backup, starts a copy, or creates or repairs a cluster. */
async function planStart(
  context: ResolvedContext,
  { chosen, restore }: StartRequest,
  { teardown = context.spec.teardown, images = context.spec.images }: StartLimits = {},
): Promise<UpPlan> {
  const { changes, copy, spec } = context
  const getsServer = restore || (await lifecycleFor(spec).hasReturningServer?.(context))
  const nodes = await (getsServer ? context.nodes() : readSurvivingNodes(context))
  const isUnknownName = changes.progress === 'new' && !changes.stored && !nodes.servers.length
  const wasRestored = !restore && 'restore-from' in chosen

  await assertMachinesFit(context, nodes)
  if (teardown === 'always') assertDeletionAllowed(context)
  assertProtectable(spec)
  if (isUnknownName) await checkName(context, chosen)
  if (isNewDestination(context, chosen)) await assertBucketExists(context)
  await assertSnapshotsCanArrive(context)
  if (wasRestored) assertRestoreUnfinished(context)
  if (chosen['balancer-address']) await assertSameAddress(context)
  const imagePhases = await planImages(context, images)
  assertLifetimeChosen(context)

  const isNew = changes.progress !== 'started'
  return { steps: [], restore, copy, isNew, images: imagePhases, mayDelete: !wasRestored }
}

/** The planner of `up`, without the changes of what exists. `plan` adds those, and reports a refusal among its obstacles. */
export const startPlanner: Planner<unknown, UpPlan> = {
  intent: 'apply',
  finishes: ['save', 'copy', 'creation', 'removal', 'drill', 'settings'],
  prepare: async (context, requested) => inheritBackupKeep(context, await prepareRestore(context, requested)),
  plan: (context, _, requested: StartRequest) => planStart(context, requested),
}

/** A restore or a copy gives its machines their settings as they start. */
export const changesExisting = ({ changes }: ResolvedContext, { restore, copy }: UpPlan): boolean =>
  changes.nodes.servers.length > 0 && !restore && !copy

export const upPlanner: Planner<{ readonly confirm?: string | undefined }, UpPlan> = {
  ...startPlanner,
  async plan(context, options, requested: StartRequest) {
    const start = await planStart(context, requested)
    const isChange = changesExisting(context, start)
    if (!isChange || start.isNew) await assertSameVersion(context)
    if (!isChange) return start
    const changes = await previewChanges(context, options)
    return { ...start, ...changes, changes }
  },
}

/** A bucket that the cluster already has is left to the verification, so that its loss blocks no repair and no extension. */
function isNewDestination({ changes }: ResolvedContext, { 'backup-to': given }: KnownSettings): boolean {
  const kept = changes.progress === 'new' ? undefined : parseSettings(changes.stored ?? '{}')['backup-to']
  return given !== undefined && given !== kept
}

/** @throws UserError if the settings don't fit the machines that exist */
async function assertMachinesFit(context: ResolvedContext, nodes: ClusterNodes): Promise<void> {
  const { changes, copy, spec } = context
  await lifecycleFor(spec).assertEnoughStay?.(context)
  assertRoomForPods(context, nodes)
  // No agent has joined yet, and none can without its group.
  if (changes.progress === 'new' && !copy) assertGroupsDefined(spec, nodes.agents)
}

/** Without the input, `teardown` in config deletes nothing: the next phases may run in other jobs. */
export type ProvisionInputs = Parsed<{ readonly teardown?: string | undefined }>

function warnAboutTeardown({ log, spec }: Context): void {
  if (spec.teardown !== 'never' && !currentCloud().endsWithJob)
    log.warning(
      `teardown: ${spec.teardown} in config does not apply to this step. To apply it, set the step’s input teardown to config`,
    )
}

/** It has the plan of `up`, so provision-nodes refuses the same runs before anything is created. */
export const provisionPlanner: Planner<ProvisionInputs, UpPlan> = {
  ...startPlanner,
  name: 'provision-nodes',
  intent: 'create',
  finishes: ['save', 'copy', 'creation', 'drill'],
  tolerates: ['removal', 'settings'],
  async plan(context, inputs, requested: StartRequest) {
    const { built, missing } = await findBuiltImages(context)
    for (const image of missing)
      context.log.info(
        `images: ${image} was not found on this machine. Build it before ${step('install-cilium')}`,
      )
    if (!inputs.teardown) warnAboutTeardown(context)
    await assertSameVersion(context)
    return planStart(context, requested, {
      images: built,
      teardown: inputs.teardown ? context.spec.teardown : 'never',
    })
  },
}

export interface PhasePlan extends Plan {
  readonly unused: readonly string[]
  /** Set from this job's provision-nodes to its install-cilium. */
  readonly start: Chain | undefined
  /** Only install-cilium loads images. */
  readonly images: ImagePhases | undefined
}

/** The planner of the four actions between provision-nodes and verify-ha. */
export const phasePlanner = (name: PhaseName, given: Given, env: Env): Planner<Parsed, PhasePlan> => ({
  name,
  intent: 'continue',
  finishes: name === 'join-servers' ? ['creation', 'removal'] : ['creation'],
  tolerates: ['removal', 'drill', 'settings'],
  async prepare(context, ofStep) {
    const { timely, ...requested } = await settingsOfStep(context, ofStep, { step: name, env, given })
    const replaceable = await keepReplaceable(context, timely, { given, chosen: requested.chosen })
    return inheritBackupKeep(context, { ...requested, unused: await findUnused(context, replaceable) })
  },
  async plan(context, _, { unused = [] }) {
    if (name === 'bootstrap-first-server') await assertSnapshotsCanArrive(context)
    const { chain } = findJobCluster(context, env)
    const isStart = chain?.stage === 'provisioned' && !chain.isContinued
    const images = name === 'install-cilium' ? await planImages(context) : undefined
    return { steps: [], unused, start: isStart ? chain : undefined, images }
  },
})
