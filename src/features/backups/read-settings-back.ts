import type { OpenedContext } from '../../context/context.ts'
import { askServers } from '../../context/running-versions.ts'
import { BACKUP_KEY, names } from '../../decisions/state/names.ts'
import { type ClusterNodes, wantedOf } from '../../decisions/state/nodes.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { readSecret } from '../../platform/aws/parameters.ts'
import { findRecords } from '../../platform/nodes/repair-scripts.ts'
import { parseStored, type StoredSettings } from '../../settings/stored/kept-settings.ts'
import { unsealSecrets } from './seal-secrets.ts'

/** The settings and registries that the servers put into backups; undefined if they take none, or the role may not read the key of backups. */
export async function readSettingsBack(
  context: OpenedContext,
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
