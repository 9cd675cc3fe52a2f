import { expect, test } from '@jest/globals'
import { ONE, start } from './running.ts'

// Fake machines fail the test if they join with another token than their datastore has.

const KEY = 'arn:aws:kms:eu-west-1:123456789012:key/1234abcd'
const SHARED = 'hold the servers’ token'
const QUICK = '--checks connectivity'

type Played = Awaited<ReturnType<typeof start>>
const tokensOf = ({ account }: Played, cluster: string) =>
  ['token', 'agent-token'].map((name) => account.readParameter(`/rke2-action/${cluster}/${name}`))

test('a copy and a restore have both tokens of their original, and new agents join them', async () => {
  const played = await start()
  const { ok, world } = played
  await ok(`up shop ${ONE} ${QUICK} --kms-key ${KEY} --backup-to s3://acme`)
  const tokens = tokensOf(played, 'shop')
  expect(new Set(tokens).size).toBe(2)
  await ok('backup shop --backup-to s3://acme')
  await ok('save shop --as base --then delete')
  const copy = await ok(`up copy --from base ${QUICK}`)
  await ok(`scale copy --agents 2`)
  const secrets = [...world.parameters.values()].filter(({ type }) => type === 'SecureString')
  expect(secrets.filter(({ keyId }) => keyId !== KEY)).toEqual([])
  const restore = await ok(`up again --restore-from s3://acme/shop --isolate false --balancer none ${QUICK}`)
  expect([tokensOf(played, 'copy'), tokensOf(played, 'again')]).toEqual([tokens, tokens])
  expect(copy.text + restore.text).not.toContain(SHARED)
})

test('a run that was killed before its machines leaves the next one free to choose a key', async () => {
  const { ok, run, refused, world } = await start()
  await refused(
    `up shop ${ONE} --kms-key ${KEY.replace('eu-west-1', 'us-east-1')}`,
    'settings-invalid',
    'key in eu-west-1',
  )
  await run(`up shop ${ONE}`, { signal: 'SIGKILL', at: /AddRoleToInstanceProfile/ })
  await ok(`up shop ${ONE} ${QUICK} --kms-key ${KEY} --on-busy wait`)
  expect([...world.parameters.values()].filter(({ keyId }) => keyId && keyId !== KEY)).toEqual([])
})

test('the sweep finds the role of the agents when nothing else is left', async () => {
  const { ok, call, wait, world } = await start()
  await call('iam', 'CreateRole', {
    RoleName: 'rke2-shop-euwest1-a',
    Path: '/rke2-action/',
    AssumeRolePolicyDocument: '{"Statement":[]}',
    Tags: [
      { Key: 'rke2-action:cluster', Value: 'shop' },
      { Key: 'rke2-action:expires-at', Value: '2027-01-04T10:00:00Z' },
    ],
  })
  await wait('1d')
  await ok('sweep')
  expect(world.roles.size).toBe(0)
})
