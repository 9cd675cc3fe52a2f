import { stripVTControlCharacters, styleText } from 'node:util'
import type { NodeState } from '../../../runtime/events.ts'
import type { NodeProgress } from './node-progress.ts'
import { shorten } from './wrap.ts'

const MARKS: Readonly<Record<NodeState, string>> = {
  requested: styleText('dim', '○'),
  launched: styleText('cyan', '◔'),
  online: styleText('cyan', '◑'),
  joining: styleText('cyan', '◕'),
  joined: styleText('green', '●'),
  'powered-off': styleText('red', '✗'),
  deleting: styleText('yellow', '◔'),
  deleted: styleText('dim', '·'),
}

const LABELS: Readonly<Record<NodeState, string>> = {
  requested: 'requested',
  launched: 'launched',
  online: 'online in SSM',
  joining: 'starting RKE2',
  joined: 'joined',
  'powered-off': 'powered off',
  deleting: 'terminating',
  deleted: 'terminated',
}

// With more lines of nodes, the phases would not fit on a terminal with 24 lines.
const MOST_LINES = 10

/** One line per node. If there are too many, all agents share one line with counts by state. */
export function renderNodes(nodes: readonly NodeProgress[], columns = 80): string {
  const agents = nodes.filter(({ role }) => role === 'agent')
  const single = nodes.length <= MOST_LINES ? nodes : nodes.filter(({ role }) => role === 'server')
  const width = Math.max(0, ...single.map(({ name }) => name.length))
  const lines = single.map(({ name, state, awaited }) => {
    const [detail = ''] = shorten(
      awaited ? `waiting for ${awaited}` : LABELS[state],
      Math.max(10, columns - width - 7),
    )
    return `   ${MARKS[state]} ${name.padEnd(width)}  ${styleText('dim', detail)}`
  })
  return [
    ...lines,
    ...(single === nodes ? [] : [countedAgents(agents, single.length ? 'agents' : 'nodes', columns)]),
  ].join('\n')
}

/** @param noun the host names of the user's own machines don't say which are servers */
function countedAgents(agents: readonly NodeProgress[], noun: string, columns: number): string {
  const counts = new Map<NodeState, number>()
  for (const { state } of agents) counts.set(state, (counts.get(state) ?? 0) + 1)
  const parts = [...counts].map(([state, count]) => `${MARKS[state]} ${count} ${LABELS[state]}`)
  const line = `   ${agents.length} ${noun}: ${parts.join('  ')}`
  return stripVTControlCharacters(line).length > columns
    ? [`   ${agents.length} ${noun}:`, ...parts].join('\n     ')
    : line
}
