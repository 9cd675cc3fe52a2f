import { hashSetting } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import type { Phases } from '../../context/phase.ts'
import { markReplaced } from '../../context/progress.ts'
import { names } from '../../decisions/state/names.ts'
import { restoreFirstServer } from '../../features/backups/phases/restore-first-server.ts'
import { publishPorts } from '../../features/local/phases/on-runner.ts'
import { undoInterruptedSave } from '../../features/saves/phases/resume-original.ts'
import { startCopy } from '../../features/saves/phases/start-copy.ts'
import { joinAll, nodePhases } from '../../phases/cluster.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { provisionNodes } from '../../phases/provision-nodes.ts'
import { updateJobCluster } from '../../platform/github/job-records.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { nodesAre } from '../../runtime/events.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { outlivesCredentials, verifyOptions } from '../../verify/verify-inputs.ts'
import type { Verification } from '../../verify/verify-run.ts'
import { openApiAccess } from '../frame/api-access.ts'
import type { Operation } from '../frame/operation.ts'
import { type CostOutput, estimateAndReportCost } from '../frame/outputs.ts'
import { finishStart } from './finish-start.ts'
import { type UpPlan, upPlanner } from './plan-up.ts'

/** The phases that end with a working cluster: from a backup, from a save, or from nothing. A second run repairs what is missing. */
export function startPhases({ restore, copy }: Pick<UpPlan, 'restore' | 'copy'>): Phases {
  if (restore) return [markIfReplaced, provisionNodes, restoreFirstServer(restore), joinAll]
  if (copy) return [provisionNodes, startCopy(copy)]
  return [undoInterruptedSave, ...nodePhases]
}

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
        seen: Object.entries(changes?.chosen ?? {}).map(hashSetting),
      })
    const connect = (context: Context) => openApiAccess(context, io)
    const start = { ...plan, waits: inputs['wait-for'] !== 'nodes', connect }
    return {
      ...finishStart([noteSettings, announceNodes, ...startPhases(plan), publishPorts], start, io),
      duringPhases: (context) => estimateAndReportCost(context, io),
      verify: { ...inputs, restored: plan.restore !== undefined },
      onFailure: holdOnFailure,
      explainsFailure: true,
      mayDelete: plan.mayDelete,
    }
  },
}

/** A restore onto a cluster that has run before replaces that cluster. */
const markIfReplaced = async (context: Context) =>
  context.changes?.progress === 'started' && markReplaced(context)

/** Lists the future nodes for the screen. The names of own machines and of a copy's machines are not known yet, so those appear later. */
async function announceNodes({ copy, log, nodes, spec }: Context): Promise<void> {
  const { servers, agents } = await nodes()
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
