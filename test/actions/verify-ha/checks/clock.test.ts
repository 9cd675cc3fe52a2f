import { expect, test } from '@jest/globals'
import { clock, evaluateClock } from '../../../../src/actions/verify-ha/checks/clock.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import type { NodeProbe } from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import type { ServerProbe } from '../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { aNode } from './a-cluster.ts'
import { aContext, healthy } from './a-context.ts'

/** Servers and agents with clocks that are this many ms ahead. */
function evaluate(servers: number[], agents: (number | null)[]) {
  const clocks = servers.map((ms, at) => ({ node: aNode('server', at + 1), ms }))
  return evaluateClock(
    clocks.map(({ node, ms }) => ({
      node,
      answer: {
        clocks: clocks
          .filter((other) => other.node !== node)
          .map((other) => ({ of: other.node.privateIp, aheadMs: other.ms - ms })),
      } as ServerProbe,
    })),
    [
      ...clocks.map(({ node }) => ({ node, answer: { clockMs: 0 } as NodeProbe })),
      ...agents.map((clockMs, at) => ({
        node: aNode('agent', at + 1),
        answer: { clockMs } as NodeProbe,
      })),
    ],
  )
}

test('a healthy cluster passes', async () => {
  expect(await clock.run(gatherFacts(aContext(healthy)))).toMatchObject({
    status: 'pass',
    evidence: ['pr-42-server-1 to pr-42-server-3, pr-42-agent-1 to pr-42-agent-3: within a second'],
    figures: [{ value: 1, unit: 'ms' }],
  })
})

test.each([
  ['one server ahead', [0, 1_400, 20], [0], 'warn: clock-skew', /^pr-42-server-2: 1.4 s ahead$/],
  [
    'two servers apart',
    [0, -5_000, -5_000, 0, 0],
    [0],
    'warn: clock-skew',
    /^pr-42-server-2, pr-42-server-3: 5.0 s behind$/,
  ],
  ['a server whose tokens others reject', [0, 0, 61_000], [], 'fail: tokens-rejected', /61.0 s ahead/],
  ['a server that rejects the others’ tokens', [0, 0, -61_000], [], 'fail: tokens-rejected', /61.0 s behind/],
  [
    'a wrong server, which makes agents look wrong',
    [0, 9_000, 0],
    [-8_500, 0],
    'warn: clock-skew',
    /^pr-42-server-2: [^;]*$/,
  ],
  ['an agent far behind', [0, 0, 0], [0, -400_000], 'warn: clock-skew', /^pr-42-agent-2: 400.0 s behind$/],
  ['an agent that reaches no API server', [0, 0, 0], [0, null], 'fail: clock-unknown', /pr-42-agent-2/],
  ['one server', [0], [0], 'pass', /agree/],
  ['one node', [0], [], 'skip', /only one node/],
] as const)('%s', (_, servers, agents, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  expect(evaluate([...servers], [...agents])).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringMatching(detail),
  })
})

test('a node that does not answer', () => {
  const off = { node: aNode('agent', 1), reason: 'the machine is stopped' }
  expect(evaluateClock([], [off, { ...off, node: aNode('server', 1) }])).toMatchObject({
    status: 'fail',
    code: 'no-answer',
    detail: expect.stringMatching(/ pr-42-agent-1$/),
  })
})
