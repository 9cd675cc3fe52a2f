import type { Context } from '../context/context.ts'
import { askServers } from '../context/running-versions.ts'
import { names } from '../decisions/state/names.ts'
import type { ClusterNodes } from '../decisions/state/nodes.ts'
import { findRecords } from '../platform/nodes/repair-scripts.ts'
import { UserError } from '../runtime/errors.ts'
import { settingOf, step } from '../runtime/next-step.ts'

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
  if (spec.registries) return
  const records = await askServers(context, nodes, findRecords())
  if (!records.some(({ hasRegistries }) => hasRegistries)) return
  log.warning(
    `the servers have a registries.yaml, but the parameter ${names.registries(spec.clusterName)} is missing, so new nodes don’t get it from there. If it was deleted, set registries again`,
  )
}
