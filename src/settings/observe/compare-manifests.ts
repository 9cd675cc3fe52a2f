import * as z from 'zod'
import type { OpenedContext } from '../../context/context.ts'
import { askServers } from '../../context/running-versions.ts'
import { defineScript } from '../../platform/nodes/define-script.ts'
import body from '../../platform/nodes/scripts/rke2/addon-checksums.sh'
import { type AppliedRecord, hashValue } from '../stored/applied-record.ts'
import { matchesAddons } from '../values/manifests.ts'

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
export async function compareManifests(
  context: OpenedContext,
  { manifestsHash }: AppliedRecord,
): Promise<boolean | undefined> {
  const { manifests } = context.spec
  if (manifestsHash !== undefined) return manifestsHash === hashValue(manifests)
  const [checksums = {}] = await askServers(context, await context.nodes(), addonChecksums)
  return Object.keys(checksums).length ? matchesAddons(manifests, checksums) : undefined
}
