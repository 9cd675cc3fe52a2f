import { hashSettings } from '../../context/chain.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { runSteps } from '../../context/phase.ts'
import { names } from '../../decisions/state/names.ts'
import { openApiAccess } from '../../operations/api-access.ts'
import { applyChanges, type ChangeLimitInputs, finishChanges, forRepair } from '../../operations/changes.ts'
import { lastStep } from '../../operations/last-step.ts'
import type { Operation } from '../../operations/operation.ts'
import type { CostOutput } from '../../operations/outputs.ts'
import { type UpPlan, upPlanner } from '../../operations/plan-start.ts'
import { runStart } from '../../operations/run-start.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { askEarly } from '../../phases/nodes/ask-early.ts'
import { updateJobCluster } from '../../platform/github/job-records.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { cacheProbes } from '../../platform/nodes/cache-probes.ts'
import { nodesAre } from '../../runtime/events.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { finishRestore } from '../../settings/store-settings.ts'
import { earlyTestPods, planTestPods } from '../verify-ha/checks/test-pods/early-test-pods.ts'
import type { ReportOutput } from '../verify-ha/publish-report.ts'
import { outlivesCredentials, verifyOptions } from '../verify-ha/verify-inputs.ts'
import type { Verification } from '../verify-ha/verify-run.ts'

type UpInputs = Parsed<
  Verification & ChangeLimitInputs & { confirm?: string | undefined; 'drain-timeout'?: number | undefined }
>

/** The whole chain in one process: brings the cluster up, gives it the settings that have changed, and then proves that it is highly available. */
export const up: Operation<UpInputs, UpPlan, CostOutput | ReportOutput | 'kubeconfig-path'> = {
  ...upPlanner,
  // Only the phases share the answers of scripts that read. Checks, drills and changes must see how the nodes change.
  prepareRunner(context) {
    const runner = cacheProbes(context.runner)
    void askEarly({ ...context, runner })
    return runner
  },
  isShort: (inputs, io) => !outlivesCredentials(verifyOptions(inputs, io)),
  work(plan, given, io) {
    const changes = plan.changes?.steps.length ? plan.changes : undefined
    // What was measured during a change belongs in the report, so the verdict can't wait.
    const inputs = changes ? { ...given, 'wait-for': 'verified' as const } : given
    const noteSettings = async ({ changes, spec }: ResolvedContext) => {
      if (io.isWholeJob) return
      const seen = hashSettings(changes.chosen, inputs.given)
      updateJobCluster(io.env, spec.clusterName, { seen })
    }
    const connect = (context: ResolvedContext) => openApiAccess(context, io)
    const { awaitSystem, ending } = lastStep(io, { verifies: true })
    const verifiesNow = inputs['wait-for'] !== 'nodes'
    const testPods = earlyTestPods((now) => planTestPods(verifyOptions(inputs, io), now))
    const start = {
      ...plan,
      costIo: io,
      connect,
      endsInVerification: verifiesNow,
      ...(verifiesNow && { awaitSystem, startTestPods: testPods.start }),
    }
    const startCluster = (context: ResolvedContext) =>
      runSteps([() => runStart(forRepair(context, changes), start), { if: 'failure', run: testPods.delete }])
    return {
      phases: [
        noteSettings,
        announceNodes,
        startCluster,
        finishRestore,
        ...(plan.changes && !changes ? [finishChanges] : []),
      ],
      change: changes && applyChanges(changes, inputs, io),
      ...ending,
      verify: {
        ...inputs,
        restored: plan.restore !== undefined,
        ...(verifiesNow && { connect, testNamespace: testPods.name }),
      },
      onFailure: holdOnFailure,
      explainsFailure: true,
      mayDelete: plan.mayDelete,
    }
  },
}

/** Lists the future nodes for the screen. The names of own machines and of a copy's machines are not known yet, so those appear later. */
async function announceNodes({ changes, copy, log, spec }: ResolvedContext): Promise<void> {
  const { servers, agents } = changes.nodes
  if (copy || sourceFor(spec).isInvited || servers.length || agents.length) return
  const all = (['server', 'agent'] as const).flatMap((role) =>
    Array.from({ length: spec[`${role}s`] }, (_, index) => ({
      name: names.node(spec.clusterName, role, index + 1),
    })),
  )
  const size = `${pluralize(spec.servers, 'server')} and ${pluralize(spec.agents, 'agent')}`
  log.info(`${spec.clusterName} gets ${size}`, nodesAre('requested', all))
}
