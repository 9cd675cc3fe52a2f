import type { KnownSettings } from '../stored/kept-settings.ts'
import type { RestoredFrom } from './restored-settings.ts'

/** What the user has set in a run. */
export interface Requested {
  /** The settings that the user gave, without defaults. */
  readonly chosen: KnownSettings
  /** All settings that the action has as inputs. */
  readonly names: readonly string[]
  /** The settings of `config` that inputs override. */
  readonly overridden?: readonly string[]
  /** Set if `config` is a file. `keys` are the settings that come from it, and not from inputs. */
  readonly file?: { readonly id: string; readonly keys: readonly string[] } | undefined
  /** Whether `confirm` repeats the cluster's name. */
  readonly isConfirmed?: boolean
  /** Whether the step has generated the cluster's name. */
  readonly isUnnamed?: boolean
  /** Settings that replace the stored ones as in a new cluster, because no node has started with those. */
  readonly unused?: readonly string[]
  /** Set if this run restores a snapshot. features/backups has the rest of it. */
  readonly restore?: { readonly token: string; readonly original: RestoredFrom }
  /** How many backups the original keeps in the folder that a restored cluster or a copy is going to prune. */
  readonly backupKeep?: number
  /** What the user gave that describes an invitation to a running cluster, and not the cluster. */
  readonly invitation?: KnownSettings
}
