import { distinctRoles, findNodeRoles } from '../../compat/context/node-roles.ts'
import type { Context } from '../../context/context.ts'
import type { ConfigChange } from '../../decisions/node-config/config-change.ts'
import { settingStatements } from '../../decisions/permissions/node-policy.ts'
import { policySettings } from '../../decisions/settings/server-policies.ts'
import { allowNodes } from '../../features/backups/phases/allow-nodes.ts'
import { checkSnapshotRights } from '../../features/backups/phases/check-snapshot-rights.ts'
import { storePolicies } from '../../phases/nodes/install-on.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'

/**
 * Provides what new settings need outside config.yaml, as creation does: rights in the role of the nodes, and policies at their new paths.
 * prepare-machine.sh does the rest on each node. Restarts nothing.
 * @param servers how their configuration changes
 */
export async function prepareSettings(context: Context, servers: ConfigChange): Promise<void> {
  if (Object.keys(policySettings(context.spec)).some((key) => servers.keys.includes(key)))
    await storePolicies(context, (await context.nodes()).servers)
  await allowSettings(context)
}

async function allowSettings(context: Context): Promise<void> {
  const { spec, changes, log } = context
  const rightsOf = (settings: Context['spec']) => JSON.stringify(settingStatements(settings, 'aws'))
  if ((changes?.formers ?? []).every((former) => rightsOf(former) === rightsOf(spec))) return
  try {
    const roles = spec.instanceProfile ? [] : distinctRoles(await findNodeRoles(context, true))
    for (const { role, name } of roles)
      await allowNodes(context, 'Settings', (partition) => settingStatements(spec, partition, role), name)
  } catch (error) {
    // A role that was made from the deploy.json of an earlier release may not read the policy.
    if (awsCode(error) !== 'AccessDenied') throw error
    log.warning(
      `could not grant the nodes’ role the permissions for the new settings: ${firstLineOf(error)}. Run ${step('cluster')} after the upgrade`,
    )
  }
  if (spec.instanceProfile || spec.permissionsBoundary) await checkSnapshotRights(context)
}
