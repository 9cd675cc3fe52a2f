import type * as z from 'zod'
import type { ScalarReader } from '../../decisions/values/read-yaml.ts'
import type { Intent } from '../resolve/intent.ts'
import type { ChosenMachines } from './topology.ts'

/** How `--help` shows an input. An input of a single action gives these in `.meta()`. */
export interface HelpFields {
  /** What to call its value, such as `PORTS`, if neither its schema nor its name says so. */
  readonly valueName?: string
  /** Its position in the short help, from 1. Without one it is listed there only if it is required or in an example. */
  readonly shortHelp?: number
}

/** An input of a cluster, with all that the program knows about it. */
export type Setting = OfOneRun | Immutable | Changeable

/** The cluster doesn't store it, or stores it in another form. The next run is without it, unless it is given again. */
interface OfOneRun extends Entry {
  readonly onChange: 'not-kept'
  readonly inRestore?: never
  /** Set if `none` orders something, such as the withdrawal of `manifests`. */
  readonly unset?: 'none'
}

/** No part of an existing cluster can get another value, such as a second range for pods. The run is refused. */
interface Immutable extends Entry {
  readonly onChange: Unapplied & { readonly fixed: true }
  readonly inRestore: InRestore
  readonly unset?: never
}

/** The cluster keeps it until somebody sets it again. With `applied`, a second run applies another value. */
interface Changeable extends Entry {
  readonly onChange: 'applied' | (Unapplied & { readonly fixed?: never })
  readonly inRestore: InRestore
  /** What to write to return to the default: the word `none`, or the default that the description names. */
  readonly unset: 'none' | 'its-default'
}

interface Entry extends HelpFields {
  /** Its default is written as a user would type it. */
  readonly schema: z.ZodType
  /** For another program's file that `config` may have as a mapping: the types of its values. Without it, they are text. */
  readonly readScalar?: ScalarReader
  /** For action.yml, the docs and `--help`. */
  readonly description: string
  /** Whether its value is a script, a file or a URL, any of which may hold a secret. Messages then only say that it changes. */
  readonly isFreeText?: true
  /** What the cluster must have. Without it the setting has no effect, and is an error. */
  readonly only?: Partial<ChosenMachines>
  /** The ids of the actions that accept it, and `local` for that command. The root action and `plan` have every setting. */
  readonly actions: readonly string[]
  /** Those of the six actions that apply it, if `actions` doesn't tell. After the first of them, it is too late for a part of the cluster. */
  readonly steps?: readonly string[]
  /** Other settings that follow when the user gives this one, unless those are given too. */
  brings?(value: unknown, cluster: SettingsSoFar): Readonly<Record<string, unknown>>
  /**
   * What happens when it leaves the config file that has set it. Without this, it returns to its default. `stays` is for a setting that only says
   * how the cluster was created. A function returns the harm that the default would do, for which the run is refused.
   * @param settings those that the cluster would then have
   */
  readonly ifOmitted?: 'stays' | OmissionHarm
  /** For comparisons, if a value has several spellings. */
  readonly canonical?: (value: unknown) => unknown
  readonly stored?: StoredRules
  /**
   * How a copy of a saved cluster treats it.
   * - `same`: the copy must keep the saved value.
   * - `free`: it inherits the value, but may have another one, because nothing on the disks depends on it.
   * - `own`: it doesn't inherit the value, and may have its own.
   * - `network`, `public`, `backups`: it describes the original's network, who may reach it, or its backups. The copy neither inherits nor accepts it.
   */
  readonly inCopy: 'same' | 'free' | 'own' | 'network' | 'public' | 'backups'
}

type OmissionHarm = (
  value: unknown,
  byDefault: unknown,
  settings: Readonly<Record<string, unknown>>,
) => string | false

export const IF_FEWER_MACHINES: OmissionHarm = (count, byDefault) =>
  Number(byDefault) < Number(count) && 'its default would remove machines'
export const NO_WAY_BACK = () => 'a running cluster can’t change to its default'

interface SettingsSoFar {
  /** What the cluster has, or inherits from a backup. */
  readonly settings: Readonly<Record<string, unknown>>
  readonly intent: Intent
}

/** A restore from a backup. */
export interface RestoreKind {
  /** Whether it has only servers, and runs no workloads. */
  readonly isIsolated: boolean
  /** Whether it takes the place of the original, under the same name. */
  readonly isReplacement: boolean
  /** Whether it is deleted at the end of the job. */
  readonly isTest: boolean
  /** Whether the original was protected. */
  readonly wasProtected: boolean
  /** What a lost cluster of this name has stored; empty if there is none. */
  readonly lost: Readonly<Record<string, unknown>>
}

/** Whether a restore inherits the original's value, or the reason why none does. */
type InRestore = ((restore: RestoreKind, value: unknown) => boolean) | { readonly never: string }

export const ALWAYS = (): boolean => true
export const UNLESS_ISOLATED = ({ isIsolated }: RestoreKind): boolean => !isIsolated
export const OF_THE_SITE = { never: 'A restore may run in another network, region or account.' } as const
export const OF_THE_CLIENTS = {
  never: 'Clients and DNS still point to the original, and nothing is opened unasked.',
} as const
export const OF_THE_SNAPSHOT = { never: 'It is read from the snapshot itself.' } as const
export const OF_THE_ORIGIN = { never: 'It says how the original was created.' } as const

/** Exceptions for the stored value of an existing cluster. */
interface StoredRules {
  /** Setting it is then a change. */
  readonly isUnusedIfMissing?: true
  /** New machines don't need it. */
  readonly mayBeUnknown?: true
  /** What to assume instead of the default. */
  readonly ifUnknown?: unknown
  /** An empty list is stored as the word `none`, because in earlier releases it meant the default. */
  readonly spellsOutNone?: true
  /** It is stored as it was given, and not as `spec` has it. */
  readonly isVerbatim?: true
}

/** Existing resources don't simply take the new value. New ones get it, and until all have it the setting is pending. */
export interface Unapplied {
  /** What a run that doesn't apply it does instead, or how to apply it by hand. */
  readonly advice: string
  readonly fixed?: true
  /** Whether `up` applies it to existing resources. The six actions don't. */
  readonly byUp?: true
  /** The value that is in effect while the setting is not set. Giving that value is no change. */
  implied?(stored: Readonly<Record<string, unknown>>): unknown
  /** RKE2 reads it when it starts, so `up` and `upgrade` restart the nodes. `upgrade` needs it as an input. */
  readonly restarts?: true
  /** For lists, and flags that add something: whether a change is of this kind. A run applies the others. */
  when?(next: unknown[], old: unknown[], stored: Readonly<Record<string, unknown>>): boolean
  /** It has a parameter of its own, and is not among the stored settings. */
  readonly storedApart?: true
}

export const removesItems = (next: unknown[], old: unknown[]): boolean =>
  old.some((one) => !next.includes(one))

export const NEW_MACHINES = { advice: 'only new machines get the new value', byUp: true } as const
export const NEW_CLUSTER = {
  advice: 'create a new cluster with another cluster-name',
  fixed: true,
} as const
export const ON_JOIN = { advice: 'only nodes that join in this run get the new value', byUp: true } as const
export const RESTART = { ...ON_JOIN, restarts: true } as const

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
