import { findJobCluster, passOnSettings } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import { type Phases, runPhases } from '../../context/phase.ts'
import { readRequest } from '../../context/read-spec.ts'
import { finishRestore, storeSettings } from '../../context/resolve-settings.ts'
import { settingsOfStep } from '../../context/step-settings.ts'
import { isUsedBy } from '../../decisions/settings/chain-steps.ts'
import { parseSettings } from '../../decisions/settings/kept-settings.ts'
import { RKE2_FILES } from '../../decisions/settings/rke2-faults.ts'
import { specOf } from '../../decisions/settings/spec.ts'
import { inheritBackupKeep } from '../../features/backups/phases/inherit-keep.ts'
import { passOnImages } from '../../features/container-images/phases/load-images.ts'
import { type ImagePhases, planImages } from '../../features/container-images/phases/with-images.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { storeRegistries } from '../../phases/nodes/install-on.ts'
import { tryEnsurePolicies } from '../../phases/provision/ensure-policies.ts'
import { provisionNodes } from '../../phases/provision-nodes.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { Chain } from '../../platform/github/job-files.ts'
import type { Env } from '../../platform/github/job-store.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import type { Given, Parsed } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import { hasOwnKubeconfig, openApiAccess } from '../frame/api-access.ts'
import type { Operation, Plan } from '../frame/operation.ts'
import { lastStep } from '../start/last-step.ts'
import { runStart } from '../start/run-start.ts'
import { assertJoined, findUnused, keepReplaceable } from './unstarted.ts'

/** What a step does before and after its rows of the start's table, because the next step may have other inputs, or run in another job. */
const AROUND_ROWS = {
  // Some settings of the first server can't be changed later, so they are stored only once it has started with them.
  'bootstrap-first-server': { before: [], after: [storeSettings] },
  'join-servers': { before: [storeIfStarted], after: [passOnImages('server')] },
  'join-agents': { before: [storeIfStarted], after: [passOnImages('agent')] },
  'install-cilium': { before: [assertJoined, storeIfStarted], after: [finishRestore] },
} satisfies Record<string, { before: Phases; after: Phases }>

export type PhaseName = keyof typeof AROUND_ROWS

interface PhasePlan extends Plan {
  readonly unused: readonly string[]
  /** Set from this job's provision-nodes to its install-cilium. */
  readonly start: Chain | undefined
  /** Only install-cilium loads images. */
  readonly images?: ImagePhases
}

/** A phase of `up` that follows provision-nodes, as an action. */
export const singlePhase = (
  name: PhaseName,
  given: Given,
  env: Env,
): Operation<Parsed, PhasePlan, 'kubeconfig-path'> => ({
  name,
  mayBeMissing: true,
  finishes: name === 'join-servers' ? ['creation', 'removal'] : ['creation'],
  tolerates: ['removal', 'drill', 'settings'],
  isShort: () => true,
  async prepare(context, own) {
    const { timely, ...requested } = await settingsOfStep(context, own, { step: name, env, given })
    const possible = await keepReplaceable(context, timely, { given, chosen: requested.chosen })
    return inheritBackupKeep(context, { ...requested, unused: await findUnused(context, possible) })
  },
  async plan(context, _, { unused = [] }) {
    const { chain } = findJobCluster(context, env)
    const isStart = chain?.stage === 'provisioned' && !chain.isContinued
    const images = name === 'install-cilium' && { images: await planImages(context) }
    return { steps: [], unused, start: isStart ? chain : undefined, ...images }
  },
  work({ start, unused, images }, _, io) {
    const isLast = name === 'install-cilium'
    const { before, after } = AROUND_ROWS[name]
    const { awaitSystem, ending } = lastStep(io, { verifies: false })
    const connect = (context: Context) => connectOnRequest(context, io, { given, isStart: Boolean(start) })
    async function runRows(context: Context): Promise<void> {
      await runPhases([(own) => adaptResources(own, unused), ...before], context)
      await runStart(context, {
        action: name,
        isNew: Boolean(start?.isNew),
        awaitSystem,
        connect,
        ...(images && { images }),
      })
    }
    // Only the post step that runs first still has the lease, so it is the one to say what a failure has left.
    const noteAge = async () => start && io.note({ existedBefore: !start.isLeftOnFailure })
    const passOn = async (context: Context) => passOnSettings(context, env, { step: name, given })
    return { phases: [noteAge, runRows, ...after, passOn], ...(isLast && ending), onFailure: holdOnFailure }
  },
})

/** The network's checks, the roles and the health checks depend on some settings that this step has replaced. */
async function adaptResources(context: Context, replaced: readonly string[]): Promise<void> {
  const { changes, spec } = context
  if (!replaced.some((name) => isUsedBy(name, 'provision-nodes') || RKE2_FILES.some((file) => file === name)))
    return
  if (changes?.progress !== 'new') return await tryEnsurePolicies(context)
  // This step launches no further machines.
  const { servers, agents } = specOf(parseSettings(changes.stored ?? '{}'))
  await runPhases([provisionNodes], { ...context, spec: { ...spec, servers, agents } })
}

/** On AWS only with `api-access`: a job's later steps may rely on a KUBECONFIG of their own. */
async function connectOnRequest(
  context: Context,
  io: ActionIo<'kubeconfig-path'>,
  { given, isStart }: { given: Given; isStart: boolean },
): Promise<void> {
  if (isStart && currentCloud().endsWithJob) return await openApiAccess(context, io)
  if (!('api-access' in (context.changes?.chosen ?? {}))) return
  // A config that all steps share is no order to replace the job's own KUBECONFIG.
  const keeps = hasOwnKubeconfig(io) && 'api-access' in readRequest(given).requested.chosen
  const warn = () =>
    io.log.warning(
      `api-access: the job has its own KUBECONFIG, which this step keeps. To use ${context.spec.clusterName}, add the action ${step('kubeconfig')}`,
    )
  await openApiAccess(context, keeps ? { ...io, exportVariable: warn } : io)
}

/** Stores the settings for the next step, which may not have the same inputs. Not without a server: a mistyped name must leave nothing. */
async function storeIfStarted(context: Context): Promise<void> {
  if (!(await context.nodes()).servers.length) return
  await storeSettings(context)
  await storeRegistries(context)
}
