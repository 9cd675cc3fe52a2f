import type { OwnMachine } from '../simulator/account/site.ts'
import type { Interrupt } from '../simulator/play.ts'
import type { Controllers } from './invariants/nothing-left.ts'
import type { Neighbour } from './neighbour.ts'

export interface Command {
  readonly line: string
  readonly interrupt?: Interrupt & { at: number }
  /** It begins this many seconds before the first machine of its cluster expires. */
  readonly secondsLeft?: number
  /** What the user has written to the config file just before. */
  readonly config?: Readonly<Record<string, string>>
  /** The seed of AWS's faults while it runs. */
  readonly faults?: number
}

/** The highest `follow`. */
export const LAST_ADVICE = 3

/** The second command runs while the first is suspended at its nth change. */
export interface Together {
  readonly together: readonly [string, string]
  readonly at: number
}

export type Step =
  | Together
  /** The nth change of a resource that a colleague can make, and the command after it. */
  | { readonly drift: number; readonly next: string }
  /** One of drift/check-later.ts, with its variant. */
  | { readonly later: string; readonly nth: number }
  | Command
  /** An `up` for which EC2 launches no machine. */
  | { readonly overQuota: string }
  | { readonly wait: string }
  | { readonly lose: readonly string[] }
  | { readonly shutDown: readonly string[] }
  /** Starts the user's own machines that are off. */
  | { readonly turnOn: true }
  | { readonly join: readonly OwnMachine[] }
  /** Runs the nth of the commands that the last message has recommended. */
  | { readonly follow: number }

export interface Sequence {
  /** The recorded account of an earlier release; otherwise it is empty. */
  readonly from?: string
  readonly neighbour?: Neighbour
  readonly controllers?: Controllers
  readonly steps: readonly Step[]
}
