import { fixedValueFaults } from '../../decisions/cilium/cilium-changes.ts'
import { isCoveredByTables } from '../../decisions/rke2/rke2-releases.ts'
import { isObject } from '../../decisions/values/yaml-object.ts'
import { compact } from '../../runtime/compact.ts'
import type { KnownSettings } from '../stored/kept-settings.ts'
import type { InputError } from '../table/settings.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { findUnknownKeys, unknownKeysWarning } from '../validate/unknown-keys.ts'
import type { Intent } from './intent.ts'
import type { Observed } from './observed.ts'

/** What is wrong with settings that are valid by themselves, but not for this cluster. */
export function validateChange(
  spec: ClusterSpec,
  { chosen, intent }: { chosen: KnownSettings; intent: Intent },
  { cluster, current, exists, region, rke2Version }: Observed,
): { faults: InputError[]; warnings: string[] } {
  // An upgrade compares the keys with its target instead.
  const version = intent === 'upgrade' ? undefined : rke2Version
  const unknownKeys = version ? findUnknownKeys(spec).filter(({ input }) => input in chosen) : []
  // A release that is newer than our tables may have them.
  const newerVersion = version && !isCoveredByTables(version) ? version : undefined
  const isRunning = exists && cluster.progress === 'started'
  return {
    faults: [
      ...(newerVersion ? [] : unknownKeys),
      ...(isRunning ? fixedInCilium(current.settings, spec) : []),
      ...keyRegionFaults(spec, region),
    ],
    warnings: newerVersion ? compact([unknownKeysWarning(unknownKeys, newerVersion)]) : [],
  }
}

/** A fault for each changed value of Cilium that must stay fixed. Empty if the earlier values are unknown. */
function fixedInCilium(stored: KnownSettings, { ciliumValues }: ClusterSpec): InputError[] {
  const before = stored['cilium-values']
  const messages = isObject(before) ? fixedValueFaults(before, ciliumValues) : []
  return messages.map((message) => ({ input: 'cilium-values', message }))
}

function keyRegionFaults({ kmsKey }: ClusterSpec, region: string): InputError[] {
  const keyRegion = kmsKey?.split(':')[3] ?? region
  if (keyRegion === region) return []
  return [
    { input: 'kms-key', message: `the key is in ${keyRegion}, and the cluster needs a key in ${region}` },
  ]
}
