import { tryEnsurePolicies } from '../actions/provision-nodes/ensure-policies.ts'
import { provisionNodes } from '../actions/provision-nodes/provision-nodes.ts'
import { earlyTestPods } from '../actions/verify-ha/checks/test-pods/early-test-pods.ts'
import { passOnSettings } from '../context/chain.ts'
import type { ResolvedContext } from '../context/context.ts'
import { type Phases, runPhases, runSteps } from '../context/phase.ts'
import { holdOnFailure } from '../phases/lifetime/hold.ts'
import { storeRegistries } from '../phases/nodes/install-on.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import { jobFiles } from '../platform/github/job-files.ts'
import type { Env } from '../platform/github/job-store.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import type { Given, Parsed } from '../runtime/inputs.ts'
import { step } from '../runtime/next-step.ts'
import { readRequest } from '../settings/read-request.ts'
import { finishRestore, storeSettings } from '../settings/store-settings.ts'
import { parseSettings } from '../settings/stored/kept-settings.ts'
import { isUsedBy } from '../settings/table/chain-steps.ts'
import { specOf } from '../settings/table/spec.ts'
import { RKE2_FILES } from '../settings/validate/rke2-faults.ts'
import { hasOwnKubeconfig, openApiAccess } from './api-access.ts'
import { lastStep } from './last-step.ts'
import type { Operation } from './operation.ts'
import { type PhasePlan, phasePlanner } from './plan-start.ts'
import { runStart } from './run-start.ts'
import { assertJoined } from './unstarted.ts'

/** What a step does before and after its rows of the start's table, because the next step may have other inputs, or run in another job. */
const AROUND_ROWS = {
  // Some settings of the first server can't be changed later, so they are stored only once it has started with them.
  'bootstrap-first-server': { before: [], after: [storeSettings] },
  'join-servers': { before: [storeIfStarted], after: [] },
  'join-agents': { before: [storeIfStarted], after: [] },
  'install-cilium': { before: [assertJoined, storeIfStarted], after: [finishRestore] },
} satisfies Record<string, { before: Phases; after: Phases }>

export type PhaseName = keyof typeof AROUND_ROWS

/** A phase of `up` that follows provision-nodes, as an action. */
export const singlePhase = (
  name: PhaseName,
  given: Given,
  env: Env,
): Operation<Parsed, PhasePlan, 'kubeconfig-path'> => ({
  ...phasePlanner(name, given, env),
  isShort: () => true,
  work({ start, unused, images }, _, io) {
    const isLast = name === 'install-cilium'
    const { before, after } = AROUND_ROWS[name]
    const { awaitSystem, ending } = lastStep(io, { verifies: false })
    const connect = (context: ResolvedContext) =>
      connectOnRequest(context, io, { given, isStart: Boolean(start) })
    const call = start && jobFiles.call.tryRead(env)
    const testPods = earlyTestPods(async () => call?.testPods)
    async function runRows(context: ResolvedContext): Promise<void> {
      await runPhases([(own) => adaptResources(own, unused), ...before], context)
      const ofStep = {
        action: name,
        isNew: Boolean(start?.isNew),
        isWholeChain: Boolean(call),
        awaitSystem,
        startTestPods: testPods.start,
        connect,
        images,
      }
      await runSteps([() => runStart(context, ofStep), { if: 'failure', run: testPods.delete }])
    }
    // Only the post step that runs first still has the lease, so it is the one to say what a failure has left.
    const noteAge = async () => start && io.note({ existedBefore: !start.isLeftOnFailure })
    const passOn = async (context: ResolvedContext) =>
      passOnSettings(context, env, {
        step: name,
        given,
        start: isLast && call ? { testNamespace: testPods.name } : {},
      })
    return { phases: [noteAge, runRows, ...after, passOn], ...(isLast && ending), onFailure: holdOnFailure }
  },
})

/** The network's checks, the roles and the health checks depend on some settings that this step has replaced. */
async function adaptResources(context: ResolvedContext, replaced: readonly string[]): Promise<void> {
  const { changes, spec } = context
  const affectsResources = (name: string) =>
    isUsedBy(name, 'provision-nodes') || RKE2_FILES.some((file) => file === name)
  if (!replaced.some(affectsResources)) return
  if (changes.progress !== 'new') return await tryEnsurePolicies(context)
  // This step launches no further machines.
  const { servers, agents } = specOf(parseSettings(changes.stored ?? '{}'))
  await runPhases([provisionNodes], { ...context, spec: { ...spec, servers, agents } })
}

/** On AWS only with `api-access`: a job's later steps may rely on a KUBECONFIG of their own. */
async function connectOnRequest(
  context: ResolvedContext,
  io: ActionIo<'kubeconfig-path'>,
  { given, isStart }: { given: Given; isStart: boolean },
): Promise<void> {
  if (isStart && currentCloud().endsWithJob) return await openApiAccess(context, io)
  if (!('api-access' in context.changes.chosen)) return
  // `api-access` in a config that all steps share must not replace the job's own KUBECONFIG.
  const keepsOwn = hasOwnKubeconfig(io) && 'api-access' in readRequest(given).requested.chosen
  const warn = () =>
    io.log.warning(
      `api-access: the job has its own KUBECONFIG, which this step keeps. To use ${context.spec.clusterName}, add the action ${step('kubeconfig')}`,
    )
  await openApiAccess(context, keepsOwn ? { ...io, exportVariable: warn } : io)
}

/** Stores the settings for the next step, which may not have the same inputs. */
async function storeIfStarted(context: ResolvedContext): Promise<void> {
  // A mistyped name has no servers, and must leave nothing behind.
  if (!(await context.nodes()).servers.length) return
  await storeSettings(context)
  await storeRegistries(context)
}
