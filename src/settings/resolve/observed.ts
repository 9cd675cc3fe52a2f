import type { Applied } from '../../decisions/state/applied.ts'
import type { ClusterView } from '../../decisions/state/cluster-view.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import type { StartProgress } from '../../decisions/state/start-progress.ts'
import type { StoredSettings } from '../stored/kept-settings.ts'

/** A cluster as it was at the start of the run. */
export interface FoundCluster {
  /** The text of its stored settings; undefined if it has none. */
  readonly stored: string | undefined
  readonly view: ClusterView
  readonly nodes: ClusterNodes
  readonly progress: StartProgress
  /** Whether a cluster that looks new may have run, as a server that would know doesn't answer. */
  readonly mayHaveRun: boolean
  /** What the servers that answer act on. Empty for a new cluster. */
  readonly applied: readonly Applied[]
}

/** All that `resolve` needs to know of AWS and the nodes. Times are in milliseconds since the epoch. */
export interface Observed {
  readonly cluster: FoundCluster
  /** Whether it has machines. Until then the user may choose anything. */
  readonly exists: boolean
  /** Its own settings, or those of the save that it is going to be a copy of. */
  readonly current: StoredSettings
  /** What has become of its stored settings. `deleted` ones could not be read back from a server. */
  readonly storage: 'stored' | 'never-stored' | 'read-back' | 'deleted'
  /** Its registries.yaml, which has a parameter of its own because nodes read it. */
  readonly registries: string
  /** Undefined for a new cluster, and if the action has no input `ttl`. */
  readonly expiresAt: number | undefined
  /** The version of RKE2 on its first server. */
  readonly rke2Version: string | undefined
  /** The defaults from the stack of `setup`. */
  readonly setup: Readonly<Partial<Record<'kmsKey' | 'boundary' | 'iamPath', string | undefined>>>
  readonly region: string
  /** Whether machines cost nothing in this cloud. */
  readonly isFreeCloud: boolean
  readonly now: number
}
