import { expect, test } from '@jest/globals'
import { running, start } from '../../operations/running.ts'
import { scriptFailure } from '../../simulator/nodes/script.ts'

const ALONE = '--servers 1 --agents 0 --balancer none'
const taken = ({ calls }) => calls.filter((call) => call === 'SendCommand take-backup').length

test('up fails until the first backup of a schedule succeeds, and then takes no more', async () => {
  const { account, ok, run } = await start()
  const working = account.scripts['take-backup']
  account.scripts['take-backup'] = () => {
    throw scriptFailure('PUT s3://acme/shop/1.db: AccessDenied')
  }
  const failed = await run(`up shop ${ALONE} --backup-to s3://acme --backup-every 6h`)
  expect(failed).toFailWith('backup-failed', 'KMS key')
  Object.assign(account.scripts, { 'take-backup': working })
  const counts: number[] = []
  for (const line of [
    'up shop',
    'up shop',
    'up shop --backup-every 1h',
    'backup shop --backup-every 2h',
    'up shop',
  ])
    counts.push(taken(await ok(line)))
  expect(counts).toEqual([1, 0, 1, 1, 0])
})

test('a restore passes its URL in a parameter only, and gives the server no right to the bucket', async () => {
  const { account, ok, world } = await running(`${ALONE} --backup-to s3://acme --backup-every 6h`)
  const { text } = await ok('up test --restore-from s3://acme/shop')
  expect(account.sent.filter(({ settings }) => settings['SNAPSHOT_URL'])).toHaveLength(1)
  expect(JSON.stringify([[...world.commands.values()], text])).not.toContain('X-Amz-Signature')
  const policyOf = (cluster: string) =>
    JSON.stringify(world.roles.get(`rke2-${cluster}-eu-west-1`), (_, value) =>
      value instanceof Map ? [...value] : value,
    )
  expect([policyOf('shop').includes('s3:GetObject'), policyOf('test').includes('s3:')]).toEqual([true, false])
})

test('a server that can’t download the snapshot gets it through a session', async () => {
  const { account, run } = await running(`${ALONE} --backup-to s3://acme --backup-every 6h`)
  account.scripts['fetch-snapshot'] = ({ settings }) => {
    if (settings['SNAPSHOT_URL']) throw scriptFailure('could not download: AccessDenied')
    return { present: false }
  }
  // Fake machines have no sessions.
  const { text, interruptedAt } = await run('up test --restore-from s3://acme/shop', {
    signal: 'SIGKILL',
    at: /StartSession/,
  })
  expect([text, interruptedAt]).toEqual([
    expect.stringMatching(/through Session Manager.*AccessDenied/),
    'StartSession',
  ])
})
