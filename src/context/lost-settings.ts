import { parseStored, type StoredSettings } from '../decisions/settings/kept-settings.ts'
import { names } from '../decisions/state/names.ts'
import { type ClusterNodes, wantedOf } from '../decisions/state/nodes.ts'
import { BACKUP_KEY } from '../features/backups/decisions/backup-secrets.ts'
import { unsealSecrets } from '../features/backups/platform/seal-secrets.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { readSecret } from '../platform/aws/parameters.ts'
import { findRecords } from '../platform/nodes/repair-scripts.ts'
import { UserError } from '../runtime/errors.ts'
import { settingOf, step } from '../runtime/next-step.ts'
import type { Context } from './context.ts'
import { askServers } from './running-versions.ts'

/** The settings and registries that the servers put into backups; undefined if they take none, or the role may not read the key of backups. */
export async function readSettingsBack(
  context: Context,
  nodes: ClusterNodes,
): Promise<{ stored: StoredSettings; registries: string } | undefined> {
  const { aws, log, spec } = context
  const [records, key] = await Promise.all([
    askServers(context, nodes, findRecords()),
    ignoreErrors(['AccessDenied'], readSecret(aws.ssm, BACKUP_KEY)),
  ])
  const [secrets] = records.flatMap(({ sealed }) => (sealed && key && unsealSecrets(key, sealed)) || [])
  if (!secrets) return undefined
  log.warning(
    `the parameters below ${names.settings(spec.clusterName)} are missing or damaged, so the settings were read back from a server, as of the last up or backup. Give any later change again`,
  )
  const stored = parseStored(secrets.settings)
  // The machines' tags have the size of a later scale.
  return {
    stored: { ...stored, settings: { ...stored.settings, ...wantedOf(nodes) } },
    registries: secrets.registries,
  }
}

export const lostSettings = (cluster: string): UserError =>
  new UserError(
    `the settings of ${cluster} are missing: the parameters below ${names.settings(cluster)} were deleted or damaged`,
    {
      code: 'settings-missing',
      hint: `Defaults would differ from what its nodes have. Run ${step('cluster')} with all the settings that it was created with, including its size, such as ${settingOf('servers', 3)}.`,
    },
  )

/** Only a warning, because `node-setup` or the image may have written the file. */
export async function warnAboutLostRegistries(context: Context, nodes: ClusterNodes): Promise<void> {
  const { log, spec } = context
  if (spec.registries || !(await askServers(context, nodes, findRecords())).some((one) => one.hasRegistries))
    return
  log.warning(
    `the servers have a registries.yaml, but the parameter ${names.registries(spec.clusterName)} is missing, so new nodes don’t get it from there. If it was deleted, set registries again`,
  )
}
