import type { NodeState, RunEvent } from '../runtime/events.ts'
import type { Log } from '../runtime/log.ts'
import { formatNames } from '../runtime/name-ranges.ts'
import type { Finding } from './report/report.ts'

/** A log that also passes each event to `listen`, in all its scopes. */
export const withListener = (log: Log, listen: (event: RunEvent) => void): Log => ({
  ...log,
  info(message, event) {
    log.info(message, event)
    if (event) listen(event)
  },
  scoped: (name) => withListener(log.scoped(name), listen),
})

/** Nodes that reached a state, `after` so many seconds. */
export interface NodeEvent {
  readonly after: number
  readonly state: NodeState
  readonly nodes: readonly string[]
}

const ENDS: Partial<Record<NodeState, NodeState>> = { joining: 'joined', deleting: 'deleted' }

/**
 * The marks in the chart of a change: one for each time that nodes restarted, joined or were terminated, until the last of them was done.
 * A mark that has not ended has no `seconds`.
 * @param start what it means that RKE2 starts on a node
 */
export const marksOf = (
  events: readonly NodeEvent[],
  start: 'restart' | 'join',
): NonNullable<Finding['events']> =>
  events.flatMap(({ after, state, nodes }, at) => {
    const end = ENDS[state]
    if (!end) return []
    const ends = nodes.map(
      (name) => events.slice(at).find((one) => one.state === end && one.nodes.includes(name))?.after,
    )
    const what = `${state === 'deleting' ? 'termination' : start} of ${formatNames(nodes)}`
    return ends.every((time) => time !== undefined)
      ? { after, what, seconds: Math.max(after, ...ends) - after }
      : { after, what }
  })
