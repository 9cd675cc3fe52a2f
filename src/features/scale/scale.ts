import { join } from 'node:path'
import { installCilium } from '../../actions/install-cilium/install-cilium.ts'
import type { ReportPaths } from '../../actions/verify-ha/publish-report.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { runPhases } from '../../context/phase.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import type { Operation, Plan, Planner } from '../../operations/operation.ts'
import { clusterPhases } from '../../operations/run-start.ts'
import { readSurvivingNodes } from '../../phases/known-clusters.ts'
import { confirmProtection } from '../../phases/lifetime/ensure-protection.ts'
import { lifecycleFor } from '../../phases/machine-lifecycle.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { throwAll } from '../../runtime/errors.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { firstLines, formatNames } from '../../runtime/name-ranges.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { assertLaunchable } from '../../settings/unknown-settings.ts'
import { passOnImages } from '../container-images/load-images.ts'
import { measuredChange } from '../drills/measure-change.ts'
import type { TrafficInputs } from '../drills/traffic-inputs.ts'
import { awaitNewNodes } from './await-new-nodes.ts'
import { describeRemoval } from './describe-removal.ts'
import { guardPaths } from './guard-paths.ts'
import { assertRemovable, type CheckedPlan, planScale, removeNodes } from './remove-nodes.ts'
import { withExistingMachines } from './scale-plan.ts'
import { unconfirmed } from './vacate-node.ts'

type ScaleInputs = Parsed<
  TrafficInputs & ReportPaths & { 'drain-timeout': number; confirm?: string | undefined }
>

export const scalePlanner: Planner<unknown, Plan & CheckedPlan> = {
  name: 'scale',
  intent: 'scale',
  finishes: ['removal'],
  tolerates: ['drill', 'settings'],
  async plan(context) {
    const { clusterName } = context.spec
    const { servers, agents } = await readSurvivingNodes(context)
    const plan = await planScale(context)
    if (isGrowing(plan)) assertLaunchable(context)
    if (!isGrowing(plan)) assertRemovable(context, plan.faults)
    const lifecycle = lifecycleFor(context.spec)
    await lifecycle.assertEnoughStay?.(context)
    const awaited = (isGrowing(plan) && (await lifecycle.awaitedMachines?.(context))) || []
    if (isGrowing(plan)) throwAll((await lifecycle.findUnsuitable?.(context)) ?? [])
    const steps = [
      ...awaited.map((machines) => `wait for ${machines} to run the command from the invitation`),
      ...describeScale(plan, sourceFor(context.spec).wording.add),
    ]
    const size = `${clusterName} already has ${pluralize(servers.length, 'server')} and ${pluralize(agents.length, 'agent')}`
    const risks = firstLines(
      plan.risks.map(({ text }) => `needs ${settingOf('confirm', clusterName)}: ${text}`),
    )
    return { ...plan, steps, notes: steps.length ? risks : [size] }
  },
}

/** Changes the size of a cluster. */
export const scale: Operation<ScaleInputs, Plan & CheckedPlan> = {
  ...scalePlanner,
  work(plan, inputs, { log, tempDirectory }) {
    if (plan.risks.length && !inputs.confirm)
      throw unconfirmed('scaling to this size', plan.risks, String(inputs.given['cluster-name']))
    const phases = [(context: ResolvedContext) => scaleCluster(context, plan, inputs['drain-timeout'])]
    if (plan.steps.length && !plan.readyServer)
      log.warning('no server is healthy, so the impact on users is not measured')
    if (!plan.steps.length || !plan.readyServer) return { phases, onSuccess: confirmProtection }
    const paths = { 'report-path': inputs['report-path'] ?? join(tempDirectory, 'scale-report.json') }
    const guard = guardPaths([...plan.remove, ...plan.joining])
    return {
      phases: [guard.before],
      checkChange: guard.after,
      onSuccess: confirmProtection,
      change: measuredChange({
        name: 'scale',
        phases,
        writer: plan.readyServer,
        leaving: plan.remove,
        inputs,
        paths,
      }),
    }
  },
}

/**
 * Gives the cluster the requested size: missing machines join first, then others leave. Run again after an interruption, it goes on.
 * @param plan whose risks the user has confirmed
 * @throws UserError before anything changes, if machines can't leave now
 */
export async function scaleCluster(
  context: ResolvedContext,
  plan: CheckedPlan,
  drainSeconds: number,
): Promise<void> {
  // With nothing to remove, a killed run may have launched a machine in the place of a lost one.
  const grows = isGrowing(plan) || !plan.remove.length
  // Adding machines also repairs the existing ones.
  if (grows)
    await runPhases([...clusterPhases, passOnImages()], {
      ...context,
      spec: withExistingMachines(context.spec, await context.nodes()),
    })
  else assertRemovable(context, plan.faults)
  if (grows && plan.remove.length) await awaitNewNodes(context, isAddedBy(plan))
  await runPhases([removeNodes({ drainSeconds, confirmed: plan.risks })], context)
  if (!grows && context.changes.cilium.length) await runPhases([installCilium], context)
}

const isAddedBy =
  ({ placement, remove, joining }: CheckedPlan) =>
  ({ name }: ClusterNode): boolean => {
    const isAmong = (some: readonly { name: string }[]) => some.some((one) => one.name === name)
    return !isAmong(remove) && (isAmong(joining) || !isAmong(placement.nodes))
  }

const isGrowing = ({ add, joining }: CheckedPlan): boolean => add.servers + add.agents + joining.length > 0

/** Describes the steps of a run, in order. */
export function describeScale({ add, joining, remove, placement }: CheckedPlan, verb = 'create'): string[] {
  const added = [
    ...(add.servers ? [pluralize(add.servers, 'server')] : []),
    ...(add.agents ? [pluralize(add.agents, 'agent')] : []),
  ]
  return [
    ...(added.length ? [`${verb} and join ${added.join(' and ')}`] : []),
    ...(joining.length
      ? [`finish joining ${formatNames(joining.map(({ name }) => name))}, if necessary`]
      : []),
    ...remove.map((node) => describeRemoval(node, placement)),
  ]
}
