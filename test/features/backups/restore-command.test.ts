import { writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { ONE, running } from '../../operations/running.ts'

/** A cluster with a backup, which has lost its machines. */
async function lost(...names: string[]) {
  const played = await running(`${ONE} --backup-to s3://acme --ttl 30d`)
  await played.ok('backup shop')
  const data = played.machines()[0].ca
  await played.lose(...names)
  return { ...played, data }
}

const REPLACE = 'up shop --restore-from s3://acme/shop --isolate=false'

test.each([[['shop-server-1']], [['shop-server-1', 'shop-agent-1']]])(
  'without %j, up starts no empty cluster, and its advice restores the data under the same name',
  async (names) => {
    const { ok, refused, machines, data } = await lost(...names)
    await refused('up shop', 'cluster-lost', REPLACE)
    await refused(
      'up shop --restore-from s3://acme/shop --teardown always',
      'cluster-lost',
      /choose another cluster-name/,
    )
    await ok(REPLACE)
    expect(machines().map(({ ca, isReady }) => [ca, isReady])).toEqual([
      [data, true],
      [data, true],
    ])
    await ok('kubeconfig shop -- true')
    expect((await ok('backup shop')).text).toMatch(/s3:\/\/acme\/shop\//)
  },
)

test('an interrupted restore is named by the others, finished by itself, and not deleted on a failure', async () => {
  const { ok, run, refused, machines, data } = await lost('shop-server-1', 'shop-agent-1')
  await run(REPLACE, { signal: 'SIGKILL', at: /restore-snapshot/ })
  for (const line of ['up shop', 'recover shop --confirm shop', 'upgrade shop', 'backup shop'])
    await refused(line, 'unfinished-work', 'up shop --restore-from s3:')
  await run(`${REPLACE} --teardown on-failure -- false`)
  await ok('verify shop')
  expect(machines()[0].ca).toBe(data)
})

test('the restore test with the name of a restored cluster deletes nothing, and a second restore is refused', async () => {
  const { ok, refused } = await lost('shop-server-1', 'shop-agent-1')
  await ok('down shop')
  await ok(`${REPLACE} --balancer none`)
  await refused('up shop --restore-from s3://acme/shop --teardown always', 'cluster-exists', 'restored from')
  await refused(REPLACE, 'cluster-exists', 'already restored', 'leave out restore-from')
  await ok('up shop --isolate=false')
})

test('a restore that was interrupted after its first server started is finished by the same command', async () => {
  const { ok, run, refused, machines, data } = await lost('shop-server-1', 'shop-agent-1')
  await run(REPLACE, { signal: 'SIGKILL', at: /join-agent/ })
  expect((await ok(REPLACE)).text).toContain('finishes its start')
  expect(machines().map(({ ca, isReady }) => [ca, isReady])).toEqual([
    [data, true],
    [data, true],
  ])
  await refused(REPLACE, 'cluster-exists', 'already restored')
})

test.each(['upgrade shop --restart', 'recover shop --confirm shop'])(
  '%s does not compare a restored cluster with its old backup',
  async (line) => {
    const { ok } = await lost('shop-server-1', 'shop-agent-1')
    await ok('down shop')
    expect((await ok(`${REPLACE} --balancer none`)).text).toMatch(/running checks: restore/)
    expect((await ok(line)).text).not.toMatch(/running checks: restore/)
  },
)

test('a restore test has as many servers as the backup, and announces no other node', async () => {
  const { ok } = await lost()
  const { text } = await ok('up test --restore-from s3://acme/shop --teardown always --json')
  expect(text.match(/"state":"requested","nodes":\[.*?\]/g)).toEqual([
    '"state":"requested","nodes":["test-server-1"]',
  ])
})

test('a token file may be in UTF-16, as PowerShell writes it', async () => {
  const { ok, account, directory } = await lost()
  const token = account.readParameter('/rke2-action/shop/token')
  writeFileSync(`${directory}/token`, Buffer.from(`\ufeff${token}\r\n`, 'utf16le'))
  await ok(`up test --restore-from s3://acme/shop --restore-token-file ${directory}/token`)
})

test('the backup that a new cluster takes has its settings', async () => {
  const { ok, machines } = await running(
    `${ONE} --backup-to s3://acme --backup-every 1h --agent-instance-type m7i.large`,
  )
  await ok('down shop')
  await ok(`${REPLACE} --servers 1 --balancer none`)
  expect(machines().flatMap(({ role, type }) => (role === 'agent' ? type : []))).toEqual(['m7i.large'])
})

test('an isolated restore passes with a named check that needs pods, and names the gap', async () => {
  const { ok } = await lost()
  const { text } = await ok(
    `up b ${ONE.replace('agents 1', 'agents 0')} --restore-from s3://acme/shop --checks etcd,api,nodes`,
  )
  expect(text).toMatch(/nodes.*isolated/)
})
