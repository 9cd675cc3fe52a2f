import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

// Fake machines fail the test if they join with another token than their datastore has.

const SHARED = 'hold the servers’ token'

const tokensOf = ({ account }, cluster: string) =>
  ['token', 'agent-token'].map((name) => account.readParameter(`/rke2-action/${cluster}/${name}`))

test('new nodes of a cluster with one token join with it', async () => {
  const played = await start({ from: '2e1b13ca-small' })
  const token = played.account.readParameter('/rke2-action/shop/token')
  expect((await played.ok('scale shop --servers 3 --agents 2')).text).toContain(SHARED)
  await played.ok('upgrade shop --rke2-version v1.35 --checks connectivity')
  expect(tokensOf(played, 'shop')).toEqual([token, token])
})

test.each([
  ['save', '--from golden'],
  ['backup', '--restore-from s3://acme/shop --isolate false --balancer none --min-zones 1'],
])('a %s with one token starts a cluster with that token and its settings', async (kind, options) => {
  const played = await start({ from: `2e1b13ca-${kind}` })
  const { text } = await played.ok(`up again ${options} --ttl 1d --checks connectivity`)
  expect(text).toContain(SHARED)
  expect(new Set(tokensOf(played, 'again')).size).toBe(1)
  expect(played.machines().find(({ role }) => role === 'agent').config['node-label']).toEqual(['team=web'])
})
