import type * as z from 'zod'
import type { ChosenMachines } from './topology.ts'

/** An input of a cluster, with all that the program knows about it. */
export interface Setting {
  /** Its default is written as a user would type it. */
  readonly schema: z.ZodType
  /** For action.yml, the docs and `--help`. */
  readonly description: string
  /** What the cluster must have. Without it the setting has no effect, and is an error. */
  readonly only?: Partial<ChosenMachines>
  readonly onChange: OnChange
  /** The root action and `plan` have every setting. */
  readonly actions: readonly Action[]
}

/**
 * What a second run does with another value.
 * - `applied`: applies it. The cluster keeps it until somebody sets it again.
 * - `not-kept`: uses it for this run alone, or the cluster stores it elsewhere.
 */
type OnChange = 'applied' | 'not-kept' | Unapplied

/** Existing resources keep the old value, and a warning says so. New ones get the new value. */
export interface Unapplied {
  /** How to apply it by hand. */
  readonly advice: string
  /** Another value would break the cluster, such as a second range for pods: new resources get the old one too. */
  readonly fixed?: true
  /** RKE2 reads it when it starts, so `upgrade` applies it, which needs it as an input. */
  readonly restarts?: true
  /** For lists, and flags that add something: a run applies the other kinds of change. */
  readonly when?: 'added-or-removed' | 'removed' | 'edited'
  /** It has a parameter of its own, and is not among the stored settings. */
  readonly storedApart?: true
}

export const NEW_MACHINES = {
  advice: 'existing machines are not changed. Only new machines get the new value',
} as const
export const NEW_CLUSTER = {
  advice: 'only applies to a new cluster. Use another cluster-name',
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

/** The actions that hold the lease of a cluster, and verify-ha. */
export const ON_CLUSTER = [
  ...PHASES,
  'load-images',
  'backup',
  'verify-ha',
  'upgrade',
  'scale',
  'recover',
  'save',
  'teardown',
] as const

/** Actions with some of the settings, and the command `local`. */
export type Action =
  | (typeof ON_CLUSTER)[number]
  | 'bake-image'
  | 'list'
  | 'kubeconfig'
  | 'sweep'
  | 'node-logs'
  | 'local'
