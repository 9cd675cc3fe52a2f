import type { ReportOutput } from '../../actions/verify-ha/publish-report.ts'
import { type Report, verdictOf } from '../../actions/verify-ha/report/report.ts'
import type { VerifyInputs } from '../../actions/verify-ha/verify-inputs.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { type Phases, runPhases } from '../../context/phase.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import type { DeferredAbort } from '../../runtime/defer-abort.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { thisStep } from '../../runtime/next-step.ts'
import type { ChangeLimitInputs } from '../drills/change-limits.ts'
import { type MeasuredChange, measuredChange } from '../drills/measure-change.ts'
import { DRAIN_SECONDS, removeNodes } from '../scale/remove-nodes.ts'
import { upgradeNodes } from '../upgrade/upgrade-nodes.ts'
import { nodesOf } from '../upgrade/upgrade-plan.ts'
import type { ChangePlan } from './plan-changes.ts'
import type { Replacement } from './plan-replacements.ts'
import { addSuccessor, removeReplaced } from './replace-machine.ts'

export type ChangeInputs = VerifyInputs &
  ChangeLimitInputs & { readonly 'drain-timeout'?: number | undefined }
export type ChangeIo = ActionIo<ReportOutput> & { readonly deferred: DeferredAbort }

/** A part of a change with a measurement of its own. The requests come from a server, so one that outlasts the part must exist. */
export interface Stage
  extends Pick<MeasuredChange, 'name' | 'phases' | 'leaving' | 'restartsServer' | 'versions'> {
  /** These run first, and are not measured. */
  readonly before?: Phases
}

export function removalStages({ removal }: ChangePlan, inputs: ChangeInputs): Stage[] {
  if (!removal) return []
  const terms = { drainSeconds: inputs['drain-timeout'] ?? DRAIN_SECONDS, confirmed: removal.risks }
  return [{ name: 'scale', leaving: removal.remove, phases: [removeNodes(terms)] }]
}

/** Servers come before agents, which must never be newer. */
export function renewalStages(
  { replacements, upgrade }: ChangePlan,
  inputs: ChangeInputs,
  io: ChangeIo,
): Stage[] {
  const add = (one: Replacement) => (context: ResolvedContext) => addSuccessor(context, one, upgrade)
  const remove = (one: Replacement) => ({
    name: 'remove-nodes',
    run: (context: ResolvedContext) => removeReplaced(context, one, inputs['drain-timeout'] ?? DRAIN_SECONDS),
  })
  const [servers, agents] = [ofRole(replacements, 'server'), ofRole(replacements, 'agent')]
  const stages: Stage[] = servers.map((one) => {
    const stage = { name: `replace-server-${one.node.index}`, leaving: [one.node] }
    return one.isOnlyServer
      ? { ...stage, before: [add(one)], phases: [remove(one)] }
      : { ...stage, phases: [add(one), remove(one)] }
  })
  if (upgrade?.steps.length) {
    const replaced = replacements.map(({ node }) => node.instanceId)
    const running = upgrade.running.filter(({ node }) => !replaced.includes(node.instanceId))
    stages.push({
      name: 'upgrade',
      restartsServer: upgrade.steps.some((step) => 'server' in step),
      versions: { running, to: upgrade.version, restarts: upgrade.steps.flatMap(nodesOf).length },
      phases: [
        { name: 'upgrade', run: (context) => upgradeNodes(context, { ...upgrade, running }, io.deferred) },
      ],
    })
  }
  if (agents.length)
    stages.push({
      name: 'replace-agents',
      leaving: agents.map(({ node }) => node),
      phases: agents.flatMap((one) => [add(one), remove(one)]),
    })
  return stages
}

const ofRole = (replacements: readonly Replacement[], role: ClusterNode['role']) =>
  replacements.filter(({ node }) => node.role === role)

/**
 * Runs the stages while requests measure what users notice. None follows one that has lost a write or exceeded a limit.
 * @param settle runs once all stages are done
 * @returns a report with a finding for each stage that has run; undefined without any
 */
export async function runStages(
  context: ResolvedContext,
  stages: readonly Stage[],
  { inputs, io, settle }: { inputs: ChangeInputs; io: ChangeIo; settle: Phases },
): Promise<Report | undefined> {
  let report: Report | undefined
  for (const { before = [], ...stage } of stages) {
    if (report?.verdict === 'fail') {
      context.log.warning(
        `the remaining changes are not applied, because of that failure. To go on, run ${thisStep()} again`,
      )
      return report
    }
    await runPhases(before, context)
    const leaving = stage.leaving?.map(({ instanceId }) => instanceId) ?? []
    const { servers } = await context.nodes()
    const writer = await findReadyServer(
      context,
      servers.filter(({ instanceId }) => !leaving.includes(instanceId)),
    )
    const next = await measuredChange({ ...stage, writer, inputs, paths: inputs }).run(context, io)
    const findings = [...(report?.findings ?? []), ...next.findings]
    report = { ...report, ...next, findings, verdict: verdictOf(findings) }
  }
  await runPhases(settle, context)
  return report
}
