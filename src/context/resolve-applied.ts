import {
  type AppliedRecord,
  findOutdated,
  GIVEN_AT_START,
  hashValue,
  readApplied,
} from '../decisions/settings/applied-record.ts'
import { immutableFault } from '../decisions/settings/desired-settings.ts'
import { type KnownSettings, parseSettings } from '../decisions/settings/kept-settings.ts'
import type { InputError } from '../decisions/settings/settings.ts'
import { type ClusterSpec, specOf } from '../decisions/settings/spec.ts'
import { allNodes, type ClusterNodes } from '../decisions/state/nodes.ts'
import type { StartProgress } from './progress.ts'

interface Before {
  /** The stored settings. */
  readonly text: string | undefined
  readonly registries: string
  readonly nodes: ClusterNodes
  readonly progress: StartProgress
}

/** The record to store with the settings of `spec`. */
export function resolveApplied(
  spec: ClusterSpec,
  { text, registries, nodes, progress }: Before,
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

/** Whether a cluster was created with these manifests; undefined if that is not known. */
export const hasManifests = ({ manifestsHash }: AppliedRecord, manifests: unknown): boolean | undefined =>
  manifestsHash === undefined ? undefined : manifestsHash === hashValue(manifests)

export const manifestsFaults = (record: AppliedRecord, { manifests = {} }: KnownSettings): InputError[] =>
  Object.keys(manifests as object).length && hasManifests(record, manifests) === false
    ? [
        immutableFault(
          'manifests',
          'it was not created with these',
          'give the original ones, and apply your changes with kubectl',
        ),
      ]
    : []
