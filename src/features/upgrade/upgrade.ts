import { ensureHopLimit } from '../../actions/provision-nodes/ensure-hop-limit.ts'
import type { ReportOutput } from '../../actions/verify-ha/publish-report.ts'
import type { ResolvedContext } from '../../context/context.ts'
import type { Phases } from '../../context/phase.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { openApiAccess } from '../../operations/api-access.ts'
import type { Operation, Plan } from '../../operations/operation.ts'
import { readSurvivingNodes } from '../../phases/known-clusters.ts'
import { confirmProtection } from '../../phases/lifetime/ensure-protection.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { ensureKubeconfig } from '../../phases/nodes/store-kubeconfig.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import type { SettingChanges } from '../../settings/resolve/resolve.ts'
import { type ChangeInputs, renewalStages, runStages } from '../changes/change-nodes.ts'
import {
  type ChangePlan,
  describeChanges,
  describeNotes,
  planUpgradeChanges,
  risksOf,
} from '../changes/plan-changes.ts'
import { orderNewImages } from '../changes/plan-replacements.ts'
import { uncordonNodes } from '../drain/drain-node.ts'
import { routeTailnet } from '../own-machines/mesh-routes.ts'
import { unconfirmed } from '../scale/vacate-node.ts'
import { awaitRestarts } from './await-settled.ts'
import { returnToBalancer } from './out-of-balancer.ts'
import type { UpgradeOptions } from './plan-upgrade.ts'
import { runBeside } from './run-beside.ts'
import type { Upgrade } from './upgrade-nodes.ts'
import { preparationPhases, settle } from './upgrade-phases.ts'

type UpgradeInputs = Parsed<
  ChangeInputs &
    UpgradeOptions & { 'replace-outdated': boolean; confirm?: string | undefined; run?: string | undefined }
>

interface UpgradeRunPlan extends Plan {
  readonly nodes: ChangePlan & { readonly upgrade: Upgrade }
  /** With the order to replace the machines whose image is out of date. */
  readonly changes: SettingChanges
  readonly readyServer: ClusterNode
}

/** Brings a cluster to another version, and applies pending settings: the part of `up` that restarts nodes. */
export const upgrade: Operation<
  UpgradeInputs,
  UpgradeRunPlan,
  ReportOutput | 'rke2-version' | 'kubeconfig-path' | 'exit-code'
> = {
  name: 'upgrade',
  intent: 'upgrade',
  finishes: ['settings'],
  async plan(given, inputs) {
    const { clusterName } = given.spec
    const { servers } = await readSurvivingNodes(given)
    await awaitRestarts(given)
    const context = inputs['replace-outdated'] ? await orderNewImages(given) : given
    const nodes = await planUpgradeChanges(context, inputs)
    const steps = describeChanges(nodes)
    const images = inputs['replace-outdated'] ? ', on the current image' : ''
    if (!steps.length)
      context.log.notice(
        `nothing to upgrade: every node of ${clusterName} runs RKE2 ${nodes.upgrade.version}${images}`,
      )
    const readyServer = await findReadyServer(context, servers)
    return { nodes, changes: context.changes, steps, notes: describeNotes(nodes, clusterName), readyServer }
  },
  work({ nodes, changes, readyServer, steps }, inputs, io) {
    const risks = risksOf(nodes)
    if (risks.length && !inputs.confirm)
      throw unconfirmed('replacing these machines', risks, String(inputs.given['cluster-name']))
    const env = { ...io.env }
    const exportVariable = (name: string, value: string) => {
      env[name] = value
      io.exportVariable(name, value)
    }
    // RKE2 may have renewed its certificates since the kubeconfig was stored.
    const renewKubeconfig = async (context: ResolvedContext) =>
      ensureKubeconfig(context, await findReadyServer(context, (await context.nodes()).servers))
    const first: Phases = [
      confirmProtection,
      routeTailnet,
      // An upgrade that was killed may have left a cordon, or a server outside the load balancer.
      (context) => uncordonNodes(context, readyServer),
      returnToBalancer,
      (context) => ensureKubeconfig(context, readyServer),
      (context) => openApiAccess(context, { ...io, exportVariable }),
    ]
    const aroundChange = (work: () => Promise<void>) =>
      (inputs.run === undefined
        ? work()
        : runBeside(work, inputs.run, { ...io, env, signal: io.deferred.given })
      ).then(() => io.output('rke2-version', nodes.upgrade.version))
    if (!steps.length) return { phases: [...first, settle, ensureHopLimit], aroundChange, verify: inputs }
    const last: Phases = [(context) => settle(context, inputs.restart), ensureHopLimit, renewKubeconfig]
    const stages = renewalStages(nodes, inputs, io)
    return {
      phases: [...first, ...preparationPhases(nodes.upgrade, inputs, io)],
      change: {
        name: 'upgrade',
        paths: inputs,
        run: (context) => runStages({ ...context, changes }, stages, { inputs, io, settle: last }),
      },
      aroundChange,
      verify: inputs,
    }
  },
}
