import { expect, test } from '@jest/globals'
import { brokenParts } from '../sequences/drift/broken-parts.ts'
import { driftsOf } from '../sequences/drift/drifts.ts'
import { failing } from '../simulator/nodes/script.ts'
import { ONE, running, start } from './running.ts'

// sequences/drift changes one resource at a time, and has the general rules. These are the messages, and what takes several changes.

type Played = Awaited<ReturnType<typeof start>>
const OWN = '--machines own --servers 1 --agents 1'

async function change({ account, time, wait }: Played, pattern: RegExp) {
  await wait('10m')
  for (const drift of driftsOf(account, 'shop').filter(({ name }) => pattern.test(name)))
    await Promise.all([drift.apply(), time.pass(1000)])
}

async function ownCluster(options = '--ttl 30d') {
  const played = await start()
  await played.ok(`invite shop ${OWN}`)
  for (const role of ['server', 'agent'] as const)
    await played.joinOwn({ cluster: 'shop', role, hostname: role })
  await played.ok(`up shop ${options}`)
  return played
}

const HALF_DELETED = /^delete (the rules of )?(load-balancer|security-group|role|parameter)/

test('up repairs a protected cluster that has lost all but its machines, and says what', async () => {
  const played = await running('--servers 3 --agents 1 --protect --backup-to s3://acme --backup-every 6h')
  const before = played.machines().map(({ instanceId, ca }) => [instanceId, ca])
  await change(played, HALF_DELETED)
  await played.refused('backup shop', 'role-missing', 'rke2-action up shop')
  const { text } = await played.ok('up shop')
  for (const part of ['role', 'settings', 'token', 'kubeconfig'])
    expect(text).toMatch(new RegExp(`${part}.* missing`))
  expect(brokenParts(played.account, 'shop')).toEqual([])
  expect(played.machines().map(({ instanceId, ca }) => [instanceId, ca])).toEqual(before)
  await played.refused('down shop', 'cluster-protected')
  await played.ok('backup shop')
})

test('settings that no server has are asked for, and no defaults are stored', async () => {
  const played = await running(`${ONE} --agent-labels team=web`)
  await change(played, /^delete parameter .*settings/)
  for (const line of ['up shop', 'scale shop --servers 1 --agents 2', 'backup shop'])
    await played.refused(line, 'settings-missing', '/rke2-action/settings.shop')
  await played.ok(`up shop ${ONE} --agent-labels team=web`)
  await played.ok('scale shop --agents 2')
  expect(String(played.machines()[1].config['node-label'])).toContain('team=web')
})

test('a token that no server tells is not invented', async () => {
  const played = await running()
  await change(played, /^delete parameter .*shop\/token/)
  played.account.scripts['server-tokens'] = failing('openssl: command not found')
  await played.refused('up shop', 'token-missing', '/rke2-action/shop/token')
  expect(played.world.parameters.has('/rke2-action/shop/token')).toBe(false)
})

test('a cluster whose kubeconfig was deleted has worked, so on-failure keeps it', async () => {
  const played = await running()
  await change(played, /^delete parameter .*kubeconfig/)
  expect((await played.run('up shop --teardown on-failure -- false')).exitCode).toBe(1)
  expect(played.names()).toHaveLength(2)
})

test('new nodes are not given no registries in silence', async () => {
  const { account, ok } = await running()
  account.amend('find-records', () => ({ hasRegistries: true }))
  expect((await ok('scale shop --agents 2')).text).toMatch(/\/rke2-action\/shop\/registries is missing/)
})

test('where resources disagree, the run says which', async () => {
  const played = await running()
  await change(played, /^protect security-group/)
  await played.refused('down shop', 'cluster-protected')
  expect((await played.ok('sweep')).text).toMatch(/latest counts: never on shop-nodes; 2027\S+ on /)
})

test('a role that may not read protections stops at the first machine that has one', async () => {
  const played = await running('--servers 3 --agents 1')
  await change(played, /^lock instance shop-agent-1/)
  played.fail('ec2', 'DescribeInstanceAttribute', 'UnauthorizedOperation')
  await played.refused('down shop', 'machine-protected', '--no-disable-api-termination')
  expect(brokenParts(played.account, 'shop')).toEqual([])
})

test('no own machine loses RKE2 while another one is offline', async () => {
  const { shutDown, refused, turnOn, ok } = await ownCluster()
  await shutDown('agent')
  await refused('down shop', 'machine-offline', 'nothing of shop was deleted')
  await turnOn()
  await ok('down shop')
})

test.each(['down shop', 'sweep'])('%s deletes in a region that has no room for a lease', async (line) => {
  const { fail, ok, wait, world } = await running(`${ONE} --ttl 1h`)
  await wait('2h')
  fail('ssm', 'PutParameter', 'ParameterLimitExceeded')
  expect((await ok(line)).text).toContain('without a lease')
  expect(world.parameters.size).toBe(0)
})

test('an invitation changes neither size nor expiry: its ttl is its own, and scale adds the machine', async () => {
  const { ok, daysLeft, joinOwn, names, world, time } = await ownCluster()
  expect((await ok('invite shop --agents 2 --ttl 1h')).text).toContain('rke2-action scale shop --agents 2')
  expect([...world.activations.values()].at(-1).expiresAt - time.now()).toBeLessThanOrEqual(3_600_000)
  await ok('up shop')
  expect(daysLeft()).toEqual([30, 30])
  await ok('invite shop --agents 0')
  expect((await ok('scale shop --dry-run')).text).toContain('already has 1 server and 1 agent')
  await joinOwn({ cluster: 'shop', role: 'agent', hostname: 'second' })
  await ok('scale shop --agents 2')
  expect(names()).toContain('second')
})

test('an invitation without a topology leads to no EC2 machines, and other commands know of it', async () => {
  const { ok, refused, joinOwn, world, run } = await start()
  expect((await run('invite shop --machines ec2')).text).toContain('an invitation is for your own machines')
  await ok('invite shop --servers 1 --agents 0')
  await refused('backup shop', 'cluster-missing', 'has an invitation')
  await joinOwn({ cluster: 'shop', role: 'server', hostname: 'server' })
  await ok('up shop')
  expect(world.instances.size).toBe(0)
})

test('a changed token gets its own advice', async () => {
  const { account, run } = await running()
  account.scripts['take-backup'] = failing('the cluster token has changed')
  expect(await run('backup shop --on-server')).toFailWith('backup-failed', 'Store the new token')
})

test('timeout also limits the first wait for servers that do not answer', async () => {
  const played = await running()
  const { account, run, machines } = played
  await account.power.fake.stop(machines()[1].instanceId, { force: true })
  await played.wait('30s')
  const { startedAt, endedAt } = await run('scale shop --agents 1 --dry-run --timeout 30s')
  expect(endedAt - startedAt).toBeLessThan(100_000)
})

test('an empty value in a config file is not 0', async () => {
  const { exitCode, text } = await (await start()).run(`plan shop --config '{agents: ""}'`)
  expect([exitCode, text]).toEqual([2, expect.stringMatching(/agents: must be a whole number/)])
})

test.each([
  [/^lock the stop of instance shop-agent-1/, 'machine-protected', '--no-disable-api-stop'],
  [/^delete parameter .*shop\/token/, 'token-missing', 'rke2-action up shop'],
])('after %s, save refuses before it removes a pod', async (drift, code, advice) => {
  const played = await running()
  await change(played, drift)
  expect(await played.refused('save shop --as golden', code, advice)).not.toContain('removing the pods')
})
