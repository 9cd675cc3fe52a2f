import { allNodes } from '../../decisions/state/nodes.ts'
import {
  type AppliedRecord,
  findOutdated,
  GIVEN_AT_START,
  hashValue,
  readApplied,
} from '../stored/applied-record.ts'
import { parseSettings } from '../stored/kept-settings.ts'
import { type ClusterSpec, specOf } from '../table/spec.ts'
import type { FoundCluster, Observed } from './observed.ts'

/** The record to store with the settings of `spec`. */
export function resolveApplied(
  spec: ClusterSpec,
  { stored: text, registries, nodes, progress }: FoundCluster & Pick<Observed, 'registries'>,
): AppliedRecord {
  const { outdated = [], manifestsHash, isRestoring } = readApplied(text)
  const stored = parseSettings(text ?? '{}')
  const hasStarted = progress === 'started' && nodes.servers.length > 0
  const isKnown = (name: string) => (name === 'registries' ? text !== undefined : name in stored)
  // A restore and a copy have the objects of their original.
  const ofNewCluster = spec.restoreFrom || spec.from ? undefined : hashValue(spec.manifests)
  return {
    outdated: findOutdated(outdated, allNodes(nodes), {
      from: { ...specOf(stored), registries },
      to: spec,
      isComparable: (name) => isKnown(name) && (hasStarted || !GIVEN_AT_START.includes(name)),
    }),
    manifestsHash: hasStarted ? manifestsHash : ofNewCluster,
    isRestoring: hasStarted ? isRestoring : spec.restoreFrom !== undefined || undefined,
  }
}
