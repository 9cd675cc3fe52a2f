import type { NodeState } from '../../../runtime/events.ts'
import type { LogEntry } from '../../../runtime/log.ts'

export interface NodeProgress {
  readonly name: string
  readonly role: 'server' | 'agent'
  readonly state: NodeState
  /** What the run waits for on this node; empty if it doesn't wait. */
  readonly awaited: string
}

/** The nodes after a log entry, servers first. A node gets its row when the run first reports it. */
export function advanceNodes(nodes: readonly NodeProgress[], { event }: LogEntry): NodeProgress[] {
  // No event ends a wait for a node that has joined already, so its row would wait for ever.
  if (event?.type === 'waiting')
    return nodes.map((node) =>
      node.name === event.for && node.state !== 'joined' ? { ...node, awaited: event.missing } : node,
    )
  if (event?.type !== 'nodes') return [...nodes]
  const { state } = event
  const rows = new Map(nodes.map((node) => [node.name, node]))
  // A teardown knows the agents of one launch only by the name of their group.
  for (const name of event.nodes)
    if (rows.has(name) || (state !== 'deleting' && state !== 'deleted'))
      rows.set(name, { name, role: /-server-\d+$/.test(name) ? 'server' : 'agent', state, awaited: '' })
  return [...rows.values()].toSorted((a, b) => b.role.localeCompare(a.role))
}
