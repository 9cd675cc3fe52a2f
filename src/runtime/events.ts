import type { Place } from './errors.ts'
import { formatNames } from './name-ranges.ts'

/** The states of a node during a run, in their order. */
export type NodeState =
  'requested' | 'launched' | 'online' | 'joining' | 'joined' | 'powered-off' | 'deleting' | 'deleted'

/**
 * What a run reports, as data for screens and programs; the message of the log line says the same to people.
 * New types may be added at any time; existing ones keep their fields.
 */
export type RunEvent =
  | { readonly type: 'phase'; readonly state: 'done' | 'failed'; readonly seconds: number }
  | { readonly type: 'nodes'; readonly state: NodeState; readonly nodes: readonly string[] }
  | { readonly type: 'waiting'; readonly for: string; readonly missing: string }
  /** A line of the plan: nothing of it has happened yet. */
  | { readonly type: 'plan' }
  /** What the reader needs after the run, such as the address of a backup. */
  | { readonly type: 'outcome' }
  /** Left out of the log of a job with `cloud: local`, unless debug logging is on. */
  | { readonly type: 'detail' }
  /** Lines of a program's log, after a first line with their title. A job's log folds them. */
  | { readonly type: 'excerpt' }
  /** The nodes from `first` to `last`, counted from 1, are next. */
  | { readonly type: 'progress'; readonly first: number; readonly last: number; readonly total: number }
  | {
      readonly type: 'finding'
      readonly name: string
      readonly status: 'pass' | 'warn' | 'fail' | 'skip'
      readonly places?: readonly Place[]
    }
  | { readonly type: 'cost'; readonly usdPerHour?: number }
  /** The end of the run has deleted its cluster; unless `complete`, some resources remain. */
  | { readonly type: 'deleted'; readonly cluster: string; readonly complete: boolean }
  | {
      /** What exists after a run that did not delete its cluster. */
      readonly type: 'stays'
      readonly cluster: string
      /** Like 2026-11-21T19:00:00Z; the machines shut down then. */
      readonly until: string
      /** `2 instances, 1 volume` */
      readonly resources: string
      /** Whether any of them costs money. */
      readonly costs: boolean
    }

export const OUTCOME: RunEvent = { type: 'outcome' }
export const EXCERPT: RunEvent = { type: 'excerpt' }
export const DETAIL: RunEvent = { type: 'detail' }

/** The event for nodes that reached a state: `log.info(message, nodesAre('joined', [node]))`. */
export const nodesAre = (state: NodeState, nodes: readonly { readonly name: string }[]): RunEvent => ({
  type: 'nodes',
  state,
  nodes: nodes.map(({ name }) => name),
})

type ProgressEvent = Extract<RunEvent, { type: 'progress' }>

/** `node 2 of 5`, `nodes 4 to 5 of 5`. */
export const formatProgress = ({ first, last, total }: ProgressEvent): string =>
  `${first === last ? `node ${first}` : `nodes ${first} to ${last}`} of ${total}`

/** The message and event for the nodes that are next: `log.info(...progressOf(names, done, total))`. */
export function progressOf(names: readonly string[], done: number, total: number): [string, RunEvent] {
  const event = { type: 'progress', first: done + 1, last: done + names.length, total } as const
  return [`${formatProgress(event)}: ${formatNames(names)}`, event]
}
