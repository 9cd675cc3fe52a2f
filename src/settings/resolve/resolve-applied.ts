import { allNodes } from '../../decisions/state/nodes.ts'
import { type AppliedRecord, findOutdated, GIVEN_AT_START, readApplied } from '../stored/applied-record.ts'
import { parseSettings } from '../stored/kept-settings.ts'
import { type ClusterSpec, specOf } from '../table/spec.ts'
import type { FoundCluster, Observed } from './observed.ts'

/** The record to store with the settings of `spec`. */
export function resolveApplied(
  spec: ClusterSpec,
  { stored: text, registries, nodes, progress }: FoundCluster & Pick<Observed, 'registries'>,
): AppliedRecord {
  const { outdated = [], isRestoring } = readApplied(text)
  const stored = parseSettings(text ?? '{}')
  const hasStarted = progress === 'started' && nodes.servers.length > 0
  const isKnown = (name: string) => (name === 'registries' ? text !== undefined : name in stored)
  return {
    outdated: findOutdated(outdated, allNodes(nodes), {
      from: { ...specOf(stored), registries },
      to: spec,
      isComparable: (name) => isKnown(name) && (hasStarted || !GIVEN_AT_START.includes(name)),
    }),
    isRestoring: hasStarted ? isRestoring : spec.restoreFrom !== undefined || undefined,
  }
}
