import { checkSnapshotRights } from '../../actions/bootstrap-first-server/check-snapshot-rights.ts'
import { tryEnsurePolicies } from '../../actions/provision-nodes/ensure-policies.ts'
import { loadChecks } from '../../actions/verify-ha/checks/all-checks.ts'
import { publishReport, type ReportOutput } from '../../actions/verify-ha/publish-report.ts'
import { verifyCluster } from '../../actions/verify-ha/verify-cluster.ts'
import { type VerifyInputs, verifyOptions } from '../../actions/verify-ha/verify-inputs.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import type { Phases } from '../../context/phase.ts'
import type { ConfigChange } from '../../decisions/node-config/config-change.ts'
import { settingStatements } from '../../decisions/permissions/node-policy.ts'
import { storePolicies, storeRegistries } from '../../phases/nodes/install-on.ts'
import { ensureLivingServers } from '../../phases/nodes/redirect-nodes.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { withoutFormerMachines } from '../../settings/resolve/resolve-applied.ts'
import { storeSettings } from '../../settings/store-settings.ts'
import { withoutOutdated } from '../../settings/stored/applied-record.ts'
import { policySettings } from '../../settings/values/server-policies.ts'
import { isRepairable, stoppedBefore } from './describe-stop.ts'
import { needsRegistries } from './rollback.ts'
import { prepareUpgrade, type Upgrade } from './upgrade-nodes.ts'

type HealthInputs = VerifyInputs & { readonly restart?: boolean }

/** What comes before the first node gets a new version or new settings. Restarts nothing. */
export const preparationPhases = (
  upgrade: Upgrade,
  inputs: HealthInputs,
  io: ActionIo<ReportOutput>,
): Phases =>
  upgrade.isDue
    ? [
        { name: 'verify-before', run: (context) => assertHealthy(context, inputs, io) },
        (context) => ensureLivingServers(context),
        { name: 'prepare-upgrade', run: (context) => prepareUpgrade(context, upgrade) },
        storeSettings,
        storeRegistries,
        (context) => prepareSettings(context, upgrade.config.server),
      ]
    : []

/** @throws UserError with the findings, unless every check passes, or new settings or a restart may repair what fails */
async function assertHealthy(
  context: ResolvedContext,
  inputs: HealthInputs,
  io: ActionIo<ReportOutput>,
): Promise<void> {
  // Drills, also those of the profile full, only follow the upgrade.
  const profile = inputs.profile === 'full' ? 'standard' : inputs.profile
  const options = verifyOptions({ ...inputs, drills: [], profile }, io)
  const report = await verifyCluster(context, options, context.spec)
  if (report.verdict === 'pass') return
  const isRepair = inputs.restart || context.changes.pending.length > 0 || needsRegistries(context)
  const checks = await loadChecks()
  if (!isRepair || !isRepairable(report, checks))
    return publishReport(report, io, inputs, (failed) => stoppedBefore(failed, checks))
  for (const { name, detail } of report.findings.filter(({ status }) => status === 'fail'))
    context.log.warning(
      `${name}: ${detail}. The upgrade goes on, because it may repair this. The check must pass afterwards`,
    )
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

/**
 * Once all nodes have the new settings: takes away what only the old ones needed, and stores the new ones.
 * @param hasRestartedAll whether that has made them read a registries.yaml that the user has edited there
 */
export async function settle(context: ResolvedContext, hasRestartedAll = false): Promise<void> {
  const { changes, spec } = context
  if (changes.pending.length && changesRights(context))
    await tryEnsurePolicies({ ...context, changes: { ...changes, formers: [] } })
  const hasRegistries = hasRestartedAll || needsRegistries(context)
  const text = hasRegistries ? withoutOutdated(changes.afterRestart, 'registries') : changes.afterRestart
  await storeSettings(context, withoutFormerMachines(text, spec, await context.nodes()))
}
