import type { ResolvedContext } from '../../context/context.ts'
import { runPhase } from '../../context/phase.ts'
import { withRunningVersions } from '../../context/running-versions.ts'
import { withRenewedCredentials } from '../../context/with-renewed-credentials.ts'
import { allNodes, idsOf } from '../../decisions/state/nodes.ts'
import { type Change, numbered } from '../../operations/operation.ts'
import { isAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { UserError } from '../../runtime/errors.ts'
import { silentLog } from '../../runtime/log.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { readApplied, withApplied } from '../../settings/stored/applied-record.ts'
import { awaitNewNodes } from '../scale/await-new-nodes.ts'
import { unconfirmed } from '../scale/vacate-node.ts'
import { preparationPhases, settle } from '../upgrade/upgrade-phases.ts'
import { type ChangeInputs, type ChangeIo, removalStages, renewalStages, runStages } from './change-nodes.ts'
import { type ChangePlan, describeChanges, describeNotes, planChanges, risksOf } from './plan-changes.ts'
import { relabel } from './relabel.ts'
import { retag } from './retag.ts'

// What `up` does to a cluster that had machines before the run.

type Inputs = ChangeInputs & { readonly confirm?: string | undefined }

/** What the plan of `up` says about changes. */
export interface ChangePreview {
  readonly steps: readonly string[]
  readonly notes: readonly string[]
  /** Whether the cluster is too broken to tell the steps. */
  readonly isRepair?: boolean
}

/** The errors of a cluster that needs a repair first. */
const NEEDS_REPAIR = ['machine-stopped', 'node-not-registered', 'no-ready-server', 'node-failed']

const needsRepair = (error: unknown): boolean =>
  error instanceof AggregateError
    ? error.errors.every(needsRepair)
    : error instanceof UserError && !isAwsTrouble(error) && NEEDS_REPAIR.includes(error.code ?? '')

/**
 * Plans the changes before anything is repaired, so that a refusal leaves the cluster as it was.
 * @throws UserError with whatever would refuse a change, unless a repair must come first
 */
export async function previewChanges(
  context: ResolvedContext,
  options: Pick<Inputs, 'confirm'>,
): Promise<ChangePreview> {
  const { clusterName } = context.spec
  try {
    const plan = await planChanges(context, options)
    assertConfirmed(plan, options, clusterName)
    return { steps: describeChanges(plan), notes: describeNotes(plan, clusterName) }
  } catch (error) {
    if (context.changes.progress === 'started' && !needsRepair(error)) throw error
    return {
      steps: ['repair the cluster, and then plan the changes of its settings'],
      notes: [],
      isRepair: true,
    }
  }
}

/**
 * The settings of an interrupted change may be what has broken the cluster. So a repair that doesn't give them starts nodes with the former ones,
 * and leaves the change pending.
 */
export function forRepair(context: ResolvedContext, preview: ChangePreview | undefined): ResolvedContext {
  const { changes, spec } = context
  const [former] = changes.formers
  const isAsked = changes.pending.some((name) => name in changes.chosen)
  if (!preview?.isRepair || !former || !changes.pending.length || isAsked) return context
  return {
    ...context,
    spec: { ...former, registries: spec.registries, permissionsBoundary: spec.permissionsBoundary },
    changes: { ...changes, pending: [], afterRestart: changes.after },
  }
}

function assertConfirmed(
  plan: ChangePlan,
  { confirm }: Pick<Inputs, 'confirm'>,
  cluster: string,
  outcome?: string,
): void {
  const risks = risksOf(plan)
  if (risks.length && !confirm) throw unconfirmed('this change', risks, cluster, outcome)
}

/** Carries out the changes once the start has added and repaired machines. That can take hours. */
export const applyChanges = (preview: ChangePreview, inputs: Inputs, io: ChangeIo): Change => ({
  name: 'up',
  paths: inputs,
  async run(given) {
    const context = await withRunningVersions(forRepair(given, preview))
    const apply = async () => carryOut(context, await planAgain(context, preview, inputs), inputs, io)
    return withRenewedCredentials(
      context,
      io.env,
      apply,
      `If they expire, run ${thisStep()} again to resume.`,
    )
  },
})

/** New and repaired machines may change what is needed. */
async function planAgain(
  context: ResolvedContext,
  preview: ChangePreview,
  inputs: Inputs,
): Promise<ChangePlan> {
  const { changes, log, spec } = context
  const before = idsOf(allNodes(changes.nodes))
  await awaitNewNodes(context, ({ instanceId }) => !before.includes(instanceId))
  // The preview has given the warnings, if it got that far.
  const plan = await planChanges({ ...context, log: preview.isRepair ? log : silentLog }, inputs)
  assertConfirmed(plan, inputs, spec.clusterName, 'no machine was removed')
  const steps = describeChanges(plan)
  if (steps.join() !== preview.steps.join())
    for (const line of numbered(steps)) log.info(line, { type: 'plan' })
  return plan
}

async function carryOut(context: ResolvedContext, plan: ChangePlan, inputs: Inputs, io: ChangeIo) {
  const { retagging, relabelings, upgrade } = plan
  if (retagging) await runPhase('tags', context, (own) => retag(own, retagging))
  for (const one of relabelings) await runPhase('labels', context, (own) => relabel(own, one))
  const prepare = upgrade ? preparationPhases(upgrade, inputs, io) : []
  const renewal = renewalStages(plan, inputs, io).map((stage, at) =>
    at ? stage : { ...stage, before: [...prepare, ...(stage.before ?? [])] },
  )
  return runStages(context, [...removalStages(plan, inputs), ...renewal], {
    inputs,
    io,
    settle: [finishChanges],
  })
}

/** Stores that nothing is pending any more, but for the replacements that were left out. */
export function finishChanges(context: ResolvedContext): Promise<void> {
  const { changes } = context
  const { 'security-group-ids': groups } = readApplied(changes.after).former ?? {}
  const record = { files: changes.files, former: groups && { 'security-group-ids': groups } }
  return settle({
    ...context,
    changes: { ...changes, afterRestart: withApplied(changes.afterRestart, record) },
  })
}
