import * as z from 'zod'
import { type AppliedRecord, hashValue } from '../decisions/settings/applied-record.ts'
import { immutableFault } from '../decisions/settings/desired-settings.ts'
import { matchesAddons } from '../decisions/settings/manifests.ts'
import type { InputError } from '../decisions/settings/settings.ts'
import { defineScript } from '../platform/nodes/define-script.ts'
import body from '../platform/nodes/scripts/rke2/addon-checksums.sh'
import type { Context } from './context.ts'
import { askServers } from './running-versions.ts'

const addonChecksums = defineScript({
  name: 'addon-checksums',
  body,
  answer: z.record(z.string(), z.string()),
  timeoutSeconds: 30,
})

/**
 * Whether the cluster was created with the manifests of this run; undefined if that is not known.
 * A restore, a copy and a cluster of an earlier release have no hash of them, so RKE2 is asked.
 */
export async function hasManifests(
  context: Context,
  { manifestsHash }: AppliedRecord,
): Promise<boolean | undefined> {
  const { manifests } = context.spec
  if (manifestsHash !== undefined) return manifestsHash === hashValue(manifests)
  const [checksums = {}] = await askServers(context, await context.nodes(), addonChecksums)
  return Object.keys(checksums).length ? matchesAddons(manifests, checksums) : undefined
}

/** A fault if this run's manifests differ from those of the running cluster, which can't get others. */
export async function findManifestsFaults(context: Context, record: AppliedRecord): Promise<InputError[]> {
  if (!Object.keys(context.spec.manifests).length || (await hasManifests(context, record)) !== false)
    return []
  const advice = 'give the original ones, and apply your changes with kubectl'
  return [immutableFault('manifests', 'it was not created with these', advice)]
}
