import type { Context } from '../context/context.ts'
import { withRunningVersions } from '../context/running-versions.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { readSettings } from '../platform/aws/settings.ts'
import { step } from '../runtime/next-step.ts'
import { desiredSettings } from './resolve/desired-settings.ts'
import type { Requested } from './resolve/request.ts'
import { parseStored } from './stored/kept-settings.ts'
import { findPendingSettings } from './stored/pending-settings.ts'

/** The context of a verification: the stored settings, and the version that runs. Warns about a change of settings that is unfinished. */
export async function withStoredSettings(
  context: Context,
  { chosen }: Requested,
): Promise<Context & { hasStoredSettings: boolean }> {
  // A role that only verifies may not read them. Then the defaults are expected.
  const text = await ignoreErrors(['AccessDenied'], readSettings(context.aws.ssm, context.spec.clusterName))
  const stored = parseStored(text)
  const { spec } = desiredSettings(stored, chosen, { exists: true, names: [] })
  const begun = Object.keys(stored.pending.at(-1) ?? {})
  if (begun.length)
    context.log.warning(
      `${spec.clusterName}: not all nodes have the new ${begun.join(', ')}. To finish the change, run ${step('cluster')}`,
    )
  const hasStoredSettings = text !== undefined
  return await withRunningVersions({ ...context, ...(hasStoredSettings && { spec }), hasStoredSettings })
}

/** The names of the cluster's settings that some machines don't have yet. Empty for a role that may not read the settings. */
export async function readPendingSettings({ aws, nodes, spec }: Context): Promise<string[]> {
  const text = await ignoreErrors(['AccessDenied'], readSettings(aws.ssm, spec.clusterName))
  return text === undefined ? [] : findPendingSettings(text, await nodes())
}
