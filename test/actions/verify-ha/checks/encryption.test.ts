import { expect, test } from '@jest/globals'
import { encryption, evaluateEncryption } from '../../../../src/actions/verify-ha/checks/encryption.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import type { NodeProbe } from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import type { NodeAnswer } from '../../../../src/actions/verify-ha/checks/probes/query-nodes.ts'
import { aNode } from './a-cluster.ts'
import { aContext, healthy } from './a-context.ts'

const WIREGUARD = { wireguard: true, ipsec: false }
const IPSEC = { wireguard: false, ipsec: true }

const node = (index: number, mode: string, peers = 2): NodeAnswer<NodeProbe> => ({
  node: aNode('agent', index),
  answer: { encryption: { mode, peers } } as NodeProbe,
})
const three = (last: NodeAnswer<NodeProbe>) => [node(1, 'Wireguard'), node(2, 'Wireguard'), last]

test('a cluster without encryption has nothing to check', async () => {
  expect(await encryption.run(gatherFacts(aContext(healthy)))).toEqual({
    status: 'skip',
    detail: 'Cilium’s encryption is turned off',
  })
})

test('encryption that was set up and is off fails, unless Tailscale encrypts', async () => {
  const run = (mesh: string) =>
    encryption.run(gatherFacts(aContext(healthy, { links: async () => ({ mesh, wireguard: true }) })))
  expect(await run('none')).toMatchObject({
    status: 'fail',
    code: 'encryption-off',
  })
  expect(await run('tailscale')).toMatchObject({ status: 'skip' })
})

test.each([
  [
    'an agent that could not be asked, as after a stop of RKE2',
    WIREGUARD,
    three(node(3, '', 0)),
    'fail: encryption-unknown',
    / pr-42-agent-3$/,
  ],
  ['all encrypt', WIREGUARD, three(node(3, 'Wireguard')), 'pass', /^WireGuard is active between all 3 pairs/],
  [
    'IPsec',
    IPSEC,
    [node(1, 'IPsec', 0), node(2, 'IPsec', 0)],
    'pass',
    /^IPsec is active between both nodes$/,
  ],
  [
    'one without',
    WIREGUARD,
    three(node(3, 'Disabled', 0)),
    'fail: not-encrypted',
    /WireGuard on pr-42-agent-3$/,
  ],
  [
    'one that knows one other',
    WIREGUARD,
    three(node(3, 'Wireguard', 1)),
    'fail: partly-encrypted',
    /^pr-42-agent-3 /,
  ],
  [
    'no answer',
    WIREGUARD,
    three({ node: aNode('agent', 3), reason: 'the machine is stopped' }),
    'fail: no-answer',
    / pr-42-agent-3$/,
  ],
  ['one node', WIREGUARD, [node(1, 'Wireguard', 0)], 'skip', /only one node/],
])('%s', (_name, requested, nodes, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  const verdict = evaluateEncryption(requested, nodes)
  expect(verdict).toMatchObject({ status, ...(code && { code }), detail: expect.stringMatching(detail) })
  if (status === 'fail') expect(verdict).toHaveProperty('remedy', expect.stringMatching(/./))
})
