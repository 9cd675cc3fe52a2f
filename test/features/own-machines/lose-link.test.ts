import { expect, test } from '@jest/globals'
import { loseLink } from '../../../src/features/own-machines/lose-link.ts'
import { aCluster } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'

/** Two agents in a tailnet. `change` overrides the answers of a successful drill. */
function anEdge(change: Record<string, object | Error> = {}) {
  const { servers, agents } = aCluster(1, 2)
  const replies = {
    'lose-link': { containers: 5, kept: 5, exited: [] },
    'await-node': { back: true, seconds: 4, changedAgo: 3600 },
    ...change,
  }
  return aContext((script, node) => replies[script.name] ?? healthy(script, node), {
    nodes: async () => ({ servers, agents: agents.map((agent) => ({ ...agent, mesh: 'tailscale' })) }),
  })
}

test.each([
  [
    {},
    'pass',
    /^pr-42-agent-2 was cut off for 60 s: its 5 containers kept running, it stayed Ready, and it was back 4 s/,
  ],
  [{ 'await-node': { back: true, seconds: 4, changedAgo: -1 } }, 'warn: became-not-ready', /^pr-42-agent-2 /],
  [{ 'await-node': { back: false, seconds: 90, changedAgo: 40 } }, 'fail: not-recovered', / 90 s /],
  [
    { 'lose-link': { containers: 5, kept: 3, exited: ['a', 'b'] } },
    'fail: containers-exited',
    /^2 of 5 .*: a, b$/,
  ],
  [
    { 'lose-link': new Error('tailscaled is not running') },
    'fail: not-measured',
    /tailscaled is not running/,
  ],
])('%j: %s', async (change, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  const context = anEdge(change)
  expect(await loseLink.run(context, 20)).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringMatching(detail),
  })
  expect(context.scripts.at(-1)).toBe('drill-writer-stop')
})

test('without a list of containers, the drill does not claim that they kept running', async () => {
  const verdict = await loseLink.run(anEdge({ 'lose-link': { containers: 0, kept: 0, exited: [] } }), 20)
  expect(verdict).toMatchObject({ status: 'pass', untested: [expect.stringContaining('crictl')] })
  expect(verdict.detail).not.toContain('kept running')
})

test('machines outside a tailnet keep their links', async () => {
  const context = aContext(healthy)
  expect(await loseLink.run(context, 20)).toMatchObject({ status: 'skip' })
  expect(context.scripts).toEqual([])
})
