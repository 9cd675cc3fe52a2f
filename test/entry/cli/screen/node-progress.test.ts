import { stripVTControlCharacters } from 'node:util'
import { expect, test } from '@jest/globals'
import { advanceNodes } from '../../../../src/entry/cli/screen/node-progress.ts'
import { renderNodes } from '../../../../src/entry/cli/screen/render-nodes.ts'
import { nodesAre } from '../../../../src/runtime/events.ts'

const requestedNodes = (cluster, servers, agents) => {
  const of = (role, length) => Array.from({ length }, (_, at) => `${cluster}-${role}-${at + 1}`)
  return advanceNodes([], {
    event: { type: 'nodes', state: 'requested', nodes: [...of('server', servers), ...of('agent', agents)] },
  })
}

const after = (...events) =>
  events
    .map((event) => ({ event }))
    .reduce(advanceNodes, requestedNodes('demo', 1, 2))
    .map(({ name, state, awaited }) => `${name} ${state}${awaited && ` (${awaited})`}`)

test('events update the state of nodes, and a new state ends a wait', () => {
  const agents = [{ name: 'demo-agent-1' }, { name: 'demo-agent-2' }]
  const waiting = { type: 'waiting', for: 'demo-server-1', missing: 'its vote' }
  const joining = [nodesAre('launched', agents), nodesAre('joining', [{ name: 'demo-server-1' }]), waiting]
  expect(after(...joining)).toEqual([
    'demo-server-1 joining (its vote)',
    'demo-agent-1 launched',
    'demo-agent-2 launched',
  ])
  expect(after(...joining, nodesAre('joined', [{ name: 'demo-server-1' }]))[0]).toBe('demo-server-1 joined')
})

test('a node that has joined does not show a later wait, as no event would end it', () => {
  const waiting = { type: 'waiting', for: 'demo-server-1', missing: 'its vote' }
  expect(after(nodesAre('joined', [{ name: 'demo-server-1' }]), waiting)[0]).toBe('demo-server-1 joined')
})

test('entries without an event, or about other things, change no node', () => {
  expect(after(undefined, { type: 'phase', state: 'done', seconds: 1 })).toEqual(after())
})

test('many agents share a line, a few have their own', () => {
  expect(stripVTControlCharacters(renderNodes(requestedNodes('demo', 3, 100))).split('\n')).toEqual([
    '   ○ demo-server-1  requested',
    '   ○ demo-server-2  requested',
    '   ○ demo-server-3  requested',
    '   100 agents: ○ 100 requested',
  ])
  expect(renderNodes(requestedNodes('demo', 3, 3)).split('\n')).toHaveLength(6)
})
