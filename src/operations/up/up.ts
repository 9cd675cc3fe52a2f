import { hashSettings } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import { runSteps } from '../../context/phase.ts'
import { finishRestore } from '../../context/resolve-settings.ts'
import { names } from '../../decisions/state/names.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { updateJobCluster } from '../../platform/github/job-records.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { nodesAre } from '../../runtime/events.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { earlyTestPods } from '../../verify/checks/test-pods/early-test-pods.ts'
import { outlivesCredentials, verifyOptions } from '../../verify/verify-inputs.ts'
import type { Verification } from '../../verify/verify-run.ts'
import { openApiAccess } from '../frame/api-access.ts'
import type { Operation } from '../frame/operation.ts'
import { type CostOutput, estimateAndReportCost } from '../frame/outputs.ts'
import { lastStep } from '../start/last-step.ts'
import { runStart } from '../start/run-start.ts'
import { type UpPlan, upPlanner } from './plan-up.ts'

/** The whole chain in one process: brings the cluster up, then proves that it is highly available. */
export const up: Operation<Parsed<Verification>, UpPlan, CostOutput | 'kubeconfig-path'> = {
  ...upPlanner,
  cachesProbes: true,
  repairsRoles: true,
  isShort: (inputs, io) => !outlivesCredentials(verifyOptions(inputs, io)),
  work(plan, inputs, io) {
    const noteSettings = async ({ changes, spec }: Context) =>
      io.isWholeJob ||
      updateJobCluster(io.env, spec.clusterName, {
        seen: hashSettings(changes?.chosen ?? {}, inputs.given),
      })
    const connect = (context: Context) => openApiAccess(context, io)
    const { awaitSystem, ending } = lastStep(io, { verifies: true })
    const verifiesNow = inputs['wait-for'] !== 'nodes'
    const testPods = earlyTestPods(verifyOptions(inputs, io))
    const start = {
      ...plan,
      connect,
      endsInVerification: verifiesNow,
      ...(verifiesNow && { awaitSystem, startTestPods: testPods.start }),
    }
    const startCluster = (context: Context) =>
      runSteps([() => runStart(context, start), { if: 'failure', run: testPods.delete }])
    return {
      phases: [noteSettings, announceNodes, startCluster, finishRestore],
      ...ending,
      duringPhases: (context) => estimateAndReportCost(context, io),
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
async function announceNodes({ changes, copy, log, nodes, spec }: Context): Promise<void> {
  const { servers, agents } = changes?.nodes ?? (await nodes())
  if (copy || sourceFor(spec).isInvited || servers.length) return
  const all = (['server', 'agent'] as const).flatMap((role) =>
    Array.from({ length: spec[`${role}s`] }, (_, at) => ({
      name: names.node(spec.clusterName, role, at + 1),
    })),
  )
  if (!agents.length)
    log.info(
      `${spec.clusterName} gets ${pluralize(spec.servers, 'server')} and ${pluralize(spec.agents, 'agent')}`,
      nodesAre('requested', all),
    )
}
