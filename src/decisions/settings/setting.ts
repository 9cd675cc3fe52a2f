import type * as z from 'zod'
import type { ScalarReader } from '../values/read-yaml.ts'
import type { ChosenMachines } from './topology.ts'

/** How `--help` shows an input. An input of a single action gives these in `.meta()`. */
export interface HelpFields {
  /** What to call its value, such as `PORTS`, if neither its schema nor its name says so. */
  readonly valueName?: string
  /** Its position in the short help, from 1. Without one it is listed there only if it is required or in an example. */
  readonly shortHelp?: number
}

/** An input of a cluster, with all that the program knows about it. */
export interface Setting extends HelpFields {
  /** Its default is written as a user would type it. */
  readonly schema: z.ZodType
  /** For another program's file that `config` may have as a mapping: the types of its values. Without it, they are text. */
  readonly readScalar?: ScalarReader
  /** For action.yml, the docs and `--help`. */
  readonly description: string
  /** What the cluster must have. Without it the setting has no effect, and is an error. */
  readonly only?: Partial<ChosenMachines>
  readonly onChange: OnChange
  /** The ids of the actions that accept it, and `local` for that command. The root action and `plan` have every setting. */
  readonly actions: readonly string[]
  /** Those of the six actions that apply it, if `actions` doesn't tell. After the first of them, it is too late for a part of the cluster. */
  readonly steps?: readonly string[]
  /** For comparisons, if a value has several spellings. */
  readonly canonical?: (value: unknown) => unknown
  readonly stored?: StoredRules
  /**
   * How a copy of a saved cluster treats it. By default the copy must keep the saved value.
   * - `free`: the copy may have another value, because nothing on the disks depends on it.
   * - `network`, `public`: it describes the original's network, or who may reach it. The copy neither inherits nor accepts it.
   */
  readonly inCopy?: 'free' | 'network' | 'public'
}

/** Exceptions for the stored value of an existing cluster. */
interface StoredRules {
  /** Setting it is then a change. */
  readonly isUnusedIfMissing?: true
  /** New machines don't need it. */
  readonly mayBeUnknown?: true
  /** What to assume instead of the default. */
  readonly ifUnknown?: unknown
  /** It is stored as it was given, and not as `spec` has it. */
  readonly isVerbatim?: true
}

/**
 * What a second run does with another value.
 * - `applied`: applies it. The cluster keeps it until somebody sets it again.
 * - `not-kept`: uses it for this run alone, or the cluster stores it elsewhere.
 */
type OnChange = 'applied' | 'not-kept' | Unapplied

/** Existing resources keep the old value. New ones get the new value, and until all have it the setting is pending. */
export interface Unapplied {
  /** How to apply it by hand. */
  readonly advice: string
  /** No part of the cluster can get another value, such as a second range for pods. The run is refused. */
  readonly fixed?: true
  /** The value that is in effect while the setting is not set. Giving that value is no change. */
  implied?(stored: Readonly<Record<string, unknown>>): unknown
  /** RKE2 reads it when it starts, so `upgrade` applies it, which needs it as an input. */
  readonly restarts?: true
  /** For lists, and flags that add something: whether a change is of this kind. A run applies the others. */
  when?(next: unknown[], old: unknown[], stored: Readonly<Record<string, unknown>>): boolean
  /** It has a parameter of its own, and is not among the stored settings. */
  readonly storedApart?: true
}

export const removesItems = (next: unknown[], old: unknown[]): boolean =>
  old.some((one) => !next.includes(one))

export const NEW_MACHINES = {
  advice: 'existing machines are not changed. Only new machines get the new value',
} as const
export const NEW_CLUSTER = {
  advice: 'create a new cluster with another cluster-name',
  fixed: true,
} as const
export const RESTART = {
  advice:
    'only nodes that join in this run get the new value. The next upgrade applies it to all nodes, restarting one at a time',
  restarts: true,
} as const
export const REGISTERED = {
  advice:
    'only applies when a node joins. Change existing nodes with kubectl label or kubectl taint, or launch new machines',
} as const

/** The actions that configure RKE2 on a server, whether it is the first one or joins. */
export const SERVER_PHASES = ['bootstrap-first-server', 'join-servers'] as const

/** The actions that are one phase of the root action. */
export const PHASES = [
  'invite-machines',
  'provision-nodes',
  ...SERVER_PHASES,
  'join-agents',
  'install-cilium',
] as const
