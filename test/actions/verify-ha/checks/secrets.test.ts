import { expect, test } from '@jest/globals'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import type { ServerProbe } from '../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { evaluateSecrets, secrets } from '../../../../src/actions/verify-ha/checks/secrets.ts'
import { encrypted } from '../../../simulator/nodes/check-scripts.ts'
import { aNode } from './a-cluster.ts'
import { aContext, healthy } from './a-context.ts'

const server = (index: number, change: Partial<ServerProbe['encryption']>) => ({
  node: aNode('server', index),
  answer: { encryption: { ...encrypted, ...change } } as ServerProbe,
})

test('a new cluster passes', async () => {
  expect(await secrets.run(gatherFacts(aContext(healthy)))).toMatchObject({
    status: 'pass',
    evidence: ['pr-42-server-1 to pr-42-server-3: encrypted, keys: aescbc aescbckey 5f0c2a91, stage start'],
  })
})

const [old] = encrypted.keys as [string]
const other = 'aescbc aescbckey-2026-12-10T22:54:38Z 7d11e0b3'

test.each([
  [
    'new keys on one server, which the others lack until they restart',
    [{ keys: [other], stage: 'reencrypt_finished' }, {}, {}],
    'fail: key-missing',
    /^pr-42-server-2, pr-42-server-3 .* pr-42-server-1 writes/,
  ],
  ['a second key on one server', [{ keys: [old, other], stage: 'prepare' }, {}], 'warn: keys-differ', /./],
  [
    'an unfinished change of keys',
    [
      { keys: [other, old], stage: 'rotate' },
      { keys: [other, old], stage: 'rotate' },
    ],
    'warn: rotation-unfinished',
    / rotate$/,
  ],
  ['turned off', [{ enabled: false }, { enabled: false }], 'fail: secrets-unencrypted', /^pr-42-server-1, /],
  ['turned off on one server', [{}, { enabled: false }], 'fail: secrets-unencrypted', /^pr-42-server-2: /],
  [
    'without a configuration',
    [{}, { enabled: false, keys: [], error: 'encryption-config.json: No such file or directory' }],
    'fail: keys-unreadable',
    /^pr-42-server-2: encryption-config.json: No such file/,
  ],
] as const)('%s', (_, servers, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  const verdict = evaluateSecrets(servers.map((change, at) => server(at + 1, change as object)))
  expect(verdict).toMatchObject({ status, ...(code && { code }), detail: expect.stringMatching(detail) })
})

test('a server that does not answer', () => {
  const off = { node: aNode('server', 2), reason: 'the machine is stopped' }
  expect(evaluateSecrets([server(1, {}), off])).toMatchObject({
    status: 'fail',
    code: 'no-answer',
    detail: expect.stringMatching(/ pr-42-server-2$/),
  })
})
