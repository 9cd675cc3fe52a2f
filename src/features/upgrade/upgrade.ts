import { checkSnapshotRights } from '../../actions/bootstrap-first-server/check-snapshot-rights.ts'
import { ensureHopLimit } from '../../actions/provision-nodes/ensure-hop-limit.ts'
import { tryEnsurePolicies } from '../../actions/provision-nodes/ensure-policies.ts'
import { loadChecks } from '../../actions/verify-ha/checks/all-checks.ts'
import { publishReport, type ReportOutput } from '../../actions/verify-ha/publish-report.ts'
import { verifyCluster } from '../../actions/verify-ha/verify-cluster.ts'
import { type VerifyInputs, verifyOptions } from '../../actions/verify-ha/verify-inputs.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import type { Phases } from '../../context/phase.ts'
import { resolveVersion } from '../../context/resolve-version.ts'
import { type ConfigChange, configChanges } from '../../decisions/node-config/config-change.ts'
import { settingStatements } from '../../decisions/permissions/node-policy.ts'
import type { ClusterNode, Role } from '../../decisions/state/nodes.ts'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import { openApiAccess } from '../../operations/api-access.ts'
import type { Operation, Plan, Planner } from '../../operations/operation.ts'
import { readSurvivingNodes } from '../../phases/known-clusters.ts'
import { confirmProtection } from '../../phases/lifetime/ensure-protection.ts'
import { certificateNames, storePolicies } from '../../phases/nodes/install-on.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { ensureLivingServers } from '../../phases/nodes/redirect-nodes.ts'
import { ensureKubeconfig } from '../../phases/nodes/store-kubeconfig.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { storeSettings } from '../../settings/store-settings.ts'
import { withoutOutdated } from '../../settings/stored/applied-record.ts'
import { policySettings } from '../../settings/values/server-policies.ts'
import { uncordonNodes } from '../drain/drain-node.ts'
import { readPlacement } from '../drain/read-placement.ts'
import type { ChangeLimitInputs } from '../drills/change-limits.ts'
import { measuredChange } from '../drills/measure-change.ts'
import { routeTailnet } from '../own-machines/mesh-routes.ts'
import { awaitRestarts, readRunning } from './await-settled.ts'
import { isRepairable, stoppedBefore } from './describe-stop.ts'
import { returnToBalancer } from './out-of-balancer.ts'
import { runBeside } from './run-beside.ts'
import { prepareUpgrade, type Upgrade, upgradeNodes } from './upgrade-nodes.ts'
import { describeSteps, nodesOf, upgradePlan } from './upgrade-plan.ts'
import { validateUpgrade } from './validate-upgrade.ts'

interface UpgradeOptions {
  readonly 'rke2-version'?: string | undefined
  readonly restart: boolean
  readonly 'drain-timeout'?: number | undefined
}
type UpgradeInputs = Parsed<VerifyInputs & ChangeLimitInputs & UpgradeOptions & { run?: string | undefined }>
type UpgradeRunPlan = Plan & { readonly upgrade: Upgrade; readonly writer: ClusterNode }

export const upgradePlanner: Planner<UpgradeOptions, UpgradeRunPlan> = {
  name: 'upgrade',
  intent: 'upgrade',
  finishes: ['settings'],
  async plan(context, options) {
    const { log, spec } = context
    const nodes = await readSurvivingNodes(context)
    await awaitRestarts(context)
    const upgrade = await planUpgrade(context, options)
    const { steps, version } = upgrade
    if (!steps.length)
      log.notice(`nothing to upgrade: every node of ${spec.clusterName} runs RKE2 ${version}`)
    const all = [
      'every check must pass',
      `take an etcd snapshot${upgrade.running.some((one) => one.version !== version) ? ` and download RKE2 ${version}` : ''}`,
      ...describeSteps(steps),
    ]
    return {
      upgrade,
      steps: steps.length ? all : [],
      notes: describeConfig(upgrade),
      writer: await findReadyServer(context, nodes.servers),
    }
  },
}

/** Brings a cluster to another version, and applies pending settings. */
export const upgrade: Operation<
  UpgradeInputs,
  UpgradeRunPlan,
  ReportOutput | 'rke2-version' | 'kubeconfig-path' | 'exit-code'
> = {
  ...upgradePlanner,
  work({ upgrade: plan, writer }, inputs, io) {
    const env = { ...io.env }
    const exportVariable = (name: string, value: string) => {
      env[name] = value
      io.exportVariable(name, value)
    }
    // RKE2 may have renewed its certificates since the kubeconfig was stored.
    const renewKubeconfig = (context: ResolvedContext) => ensureKubeconfig(context, writer)
    const first: Phases = [
      confirmProtection,
      routeTailnet,
      // An upgrade that was killed may have left a cordon, or a server outside the load balancer.
      (context) => uncordonNodes(context, writer),
      returnToBalancer,
      renewKubeconfig,
      (context) => openApiAccess(context, { ...io, exportVariable }),
    ]
    const aroundChange = (work: () => Promise<void>) =>
      (inputs.run === undefined
        ? work()
        : runBeside(work, inputs.run, { ...io, env, signal: io.deferred.given })
      ).then(() => io.output('rke2-version', plan.version))
    if (!plan.steps.length)
      return { phases: [...first, (context) => settle(context, false)], aroundChange, verify: inputs }
    return {
      phases: [
        ...first,
        { name: 'verify-before', run: (context) => assertHealthy(context, inputs, io) },
        (context) => ensureLivingServers(context),
        { name: 'prepare-upgrade', run: (context) => prepareUpgrade(context, plan) },
        storeSettings,
        (context) => prepareSettings(context, plan.config.server),
      ],
      change: measuredChange({
        name: 'upgrade',
        writer,
        inputs,
        paths: inputs,
        restartsServer: plan.steps.some((step) => 'server' in step),
        versions: { running: plan.running, to: plan.version, restarts: plan.steps.flatMap(nodesOf).length },
        phases: [
          { name: 'upgrade', run: (context) => upgradeNodes(context, plan, io.deferred) },
          (context) => settle(context, inputs.restart),
          renewKubeconfig,
        ],
      }),
      aroundChange,
      verify: inputs,
    }
  },
}

/** Each key that changes, by the nodes that get it. */
const describeConfig = ({ config }: Upgrade): string[] =>
  Object.entries(config).flatMap(([role, { keys, values }]) => {
    const lists = {
      sets: keys.filter((key) => key in values),
      removes: keys.filter((key) => !(key in values)),
    }
    return Object.entries(lists).flatMap(([verb, some]) =>
      some.length ? `config.yaml of every ${role}: ${verb} ${some.join(', ')}` : [],
    )
  })

/** @throws UserError with the findings, unless every check passes, or new settings or a restart may repair what fails */
async function assertHealthy(
  context: ResolvedContext,
  inputs: UpgradeInputs,
  io: ActionIo<ReportOutput>,
): Promise<void> {
  // Drills, also those of the profile full, only follow the upgrade.
  const profile = inputs.profile === 'full' ? 'standard' : inputs.profile
  const options = verifyOptions({ ...inputs, drills: [], profile }, io)
  const report = await verifyCluster(context, options, context.spec)
  if (report.verdict === 'pass') return
  const isRepair = inputs.restart || Boolean(context.changes.pending.length)
  const checks = await loadChecks()
  if (!isRepair || !isRepairable(report, checks))
    return publishReport(report, io, inputs, (failed) => stoppedBefore(failed, checks))
  for (const { name, detail } of report.findings.filter(({ status }) => status === 'fail'))
    context.log.warning(
      `${name}: ${detail}. The upgrade goes on, because it may repair this. The check must pass afterwards`,
    )
}

/** Plans the upgrade. Changes nothing. @throws UserError if RKE2 can't go to that version */
async function planUpgrade(context: ResolvedContext, inputs: UpgradeOptions): Promise<Upgrade> {
  const { spec, log, changes } = context
  const running = await readRunning(context)
  const versions = running
    .filter(({ node }) => node.role === 'server')
    .map((one) => one.version)
    .toSorted(compareVersions)
  const [from = '', newest = from] = [versions[0], versions.at(-1)]
  const version = inputs['rke2-version']
    ? await resolveVersion({ ...spec, rke2Version: inputs['rke2-version'] }, log, context.signal)
    : newest
  const { pending, formers } = changes
  const names = await certificateNames(context)
  const asked = configChanges(formers, spec, { from: version, to: version, names })
  const hasNewSettings = (role: Role) =>
    asked[role].keys.length > 0 || (role === 'server' && pending.includes('audit-policy'))
  const plan = upgradePlan(
    running.map((one) => ({ ...one, restart: inputs.restart || hasNewSettings(one.node.role) })),
    version,
    await readPlacement(context, await findReadyServer(context, (await context.nodes()).servers)),
  )
  const config = configChanges(formers, spec, { from, to: version, names })
  const { withNginx } = await validateUpgrade(context, { running, version, config, plan })
  return {
    running,
    steps: 'steps' in plan ? plan.steps : [],
    drainSeconds: inputs['drain-timeout'],
    version,
    config,
    withNginx,
  }
}

/**
 * Provides what new settings need outside config.yaml, as creation does: rights in the role of the nodes, and policies at their new paths.
 * prepare-machine.sh does the rest on each node. Restarts nothing.
 * @param servers how their configuration changes
 */
async function prepareSettings(context: ResolvedContext, servers: ConfigChange): Promise<void> {
  if (Object.keys(policySettings(context.spec)).some((key) => servers.keys.includes(key)))
    await storePolicies(context, (await context.nodes()).servers)
  await allowSettings(context)
}

/** Whether the settings that nodes have before the restart need other rights than the new ones. */
function changesRights({ spec, changes }: ResolvedContext): boolean {
  const rightsOf = (settings: Context['spec']) => JSON.stringify(settingStatements(settings, 'aws'))
  return changes.formers.some((former) => rightsOf(former) !== rightsOf(spec))
}

async function allowSettings(context: ResolvedContext): Promise<void> {
  const { spec } = context
  if (!changesRights(context)) return
  await tryEnsurePolicies(context)
  if (spec.instanceProfile || spec.permissionsBoundary) await checkSnapshotRights(context)
}

/** Once all nodes have the new settings: takes away what only the old ones needed, and stores the new ones. */
async function settle(context: ResolvedContext, hasRestartedAll: boolean): Promise<void> {
  const { changes } = context
  if (changesRights(context)) await tryEnsurePolicies({ ...context, changes: { ...changes, formers: [] } })
  const text = changes.afterRestart
  // Users edit registries.yaml on existing nodes themselves, and then restart them all.
  await storeSettings(context, hasRestartedAll ? withoutOutdated(text, 'registries') : text)
  await ensureHopLimit(context)
}
