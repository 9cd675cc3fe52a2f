import { expect, test } from '@jest/globals'
import { timeTag } from '../../../src/decisions/state/tags.ts'
import { ONE, running, start } from '../../operations/running.ts'
import { driftsOf } from '../../sequences/drift/drifts.ts'
import type { Result } from '../../simulator/play.ts'

type Played = Awaited<ReturnType<typeof start>>

const BALANCED = '--servers 1 --agents 1 --ttl 23h'
const PROMISE = /sweep deletes (it|them)/
const NO_SWEEP = 'A sweep can’t delete it'

async function change({ account, time }: Played, pattern: RegExp) {
  for (const drift of driftsOf(account, 'shop').filter(({ name }) => pattern.test(name)))
    await Promise.all([drift.apply(), time.pass(1000)])
}

/** When the machines' own timers fire. */
const timerOf = ({ machines }: Played) => timeTag(machines()[0].endsAt)

/** An account that protects each load balancer as soon as it exists. */
async function withProtectedBalancers() {
  const played = await start()
  played.before('elbv2', 'CreateListener', () => {
    for (const drift of driftsOf(played.account, 'shop'))
      if (drift.name.startsWith('lock load-balancer')) void drift.apply()
  })
  return played
}

const sweptBy = ({ outputs }: Result) => [outputs['swept'], outputs['kept']].map((text) => JSON.parse(text))

test.each(['up', 'uses cluster'])(
  'the cleanup of %s that a protected load balancer refuses keeps the expiry, and promises no sweep',
  async (command) => {
    const played = await withProtectedBalancers()
    const { run, ok, names, wait } = played
    const { exitCode, text } = await run(`${command} shop ${BALANCED} --teardown always -- true`)
    expect([exitCode, names().length]).toEqual([1, 2])
    expect(text).not.toMatch(PROMISE)
    expect(text).toContain(
      `Costs continue for 2 instances until they shut down at ${timerOf(played)}, and for 1 load balancer until shop is deleted. ${NO_SWEEP}`,
    )
    expect(text).toMatch(
      /then run (rke2-action down shop .*Z|teardown)\..*aws elbv2 modify-load-balancer-attr/s,
    )
    expect((await ok('list')).text).toMatch(/shop .* in 2[23] h/)
    expect((await ok('sweep')).text).toContain(`shop stays: expires-at ${timerOf(played)}`)
    await wait('3d')
    expect(names()).toEqual([])
  },
)

test('an interrupted run promises no sweep that a protected load balancer would refuse', async () => {
  const { run } = await withProtectedBalancers()
  const { text } = await run(`uses cluster shop ${BALANCED}`, { signal: 'SIGINT', at: /SendCommand/ })
  expect(text).toContain(NO_SWEEP)
  expect(text).not.toContain('a sweep deletes the rest')
})

test('list, a sweep and its dry run all say that a protected load balancer stays', async () => {
  const played = await running(BALANCED)
  const { ok, run, wait } = played
  await change(played, /^lock load-balancer/)
  await wait('4d')
  expect((await ok('list')).text).toMatch(/shop has expired.*A sweep can’t delete it/)
  const dry = await ok('sweep --dry-run --json')
  const real = await run('sweep --json')
  expect(real).toFailWith('machine-protected')
  for (const result of [dry, real]) {
    expect(sweptBy(result)).toEqual([[], ['shop']])
    expect(result.text).not.toContain('shop is deleted (dry run')
    expect(result.text).toContain('Costs continue for 1 load balancer until shop is deleted.')
    expect(result.text).toContain('aws elbv2 modify-load-balancer-attributes')
  }
})

test('a protection that the role could not read beforehand gets its command, and no promise of a sweep', async () => {
  const played = await running(BALANCED)
  await change(played, /^lock load-balancer/)
  played.fail('elbv2', 'DescribeLoadBalancerAttributes', 'AccessDenied')
  const result = await played.run('down shop')
  expect(result).toFailWith('deletion-failed', 'aws elbv2 modify-load-balancer-attributes')
  expect(result.text).toContain(`for 1 load balancer until shop is deleted. ${NO_SWEEP}`)
})

test('a locked machine still ends with its timer, and a stopped one does not', async () => {
  const played = await running(`${ONE} --ttl 23h`)
  const timer = timerOf(played)
  await change(played, /^(lock instance shop-server-1|stop instance shop-agent-1)/)
  const text = await played.refused('down shop', 'machine-protected')
  expect(text).toContain(
    `for 1 instance until it shuts down at ${timer}, and for the disks of 1 instance until shop is deleted`,
  )
  await played.wait('4d')
  expect(played.names()).toEqual(['shop-agent-1'])
})

test.each(['down shop', 'uses teardown shop --only-own'])(
  '%s says that a protected cluster costs without an end',
  async (line) => {
    const { run } = await running(`${ONE} --protect`)
    expect((await run(line)).text).toMatch(
      /for 2 instances until shop is deleted\. No sweep deletes it while it is protected\..*protect(=|: )false/,
    )
  },
)

test('a cleanup job that keeps another run’s cluster promises a sweep only if that can delete it', async () => {
  const played = await running(BALANCED)
  const line = 'uses teardown shop --only-own'
  expect((await played.ok(line)).text).toContain(`sweep deletes it after ${timerOf(played)}`)
  await change(played, /^lock load-balancer/)
  const { text } = await played.ok(line)
  expect(text).not.toMatch(PROMISE)
  expect(text).toMatch(/Costs continue for 2 instances .*aws elbv2 modify-load-balancer-attributes/s)
})

test('down says what a busy cluster costs', async () => {
  const played = await running(`${ONE} --ttl 23h`)
  const since = new Date(played.time.now()).toISOString()
  const lease = { run: '7-1', repository: 'acme/shop', since, state: 'working', seconds: 300, process: '' }
  const Value = JSON.stringify(lease)
  await played.call('ssm', 'PutParameter', { Name: '/rke2-action/lease.shop/9', Type: 'String', Value })
  expect(await played.refused('down shop', 'cluster-busy')).toContain(
    `for 2 instances until they shut down at ${timerOf(played)}`,
  )
})

test('a cleanup that may not terminate waits for nothing that the machines hold, and names their timer', async () => {
  const played = await start()
  const recover = played.fail('ec2', 'TerminateInstances', 'UnauthorizedOperation', ({ DryRun }) => !DryRun)
  const { text, startedAt, endedAt } = await played.run(`up shop ${BALANCED} --create-vpc --teardown always`)
  expect(endedAt - startedAt).toBeLessThan(120_000)
  expect(text).toContain(`until they shut down at ${timerOf(played)}. The next scheduled sweep tries again.`)
  recover()
  expect(sweptBy(await played.ok('sweep --json'))).toEqual([['shop'], []])
})

test.each([
  ['before', 'sts', 'GetCallerIdentity'],
  ['during', 'ec2', 'TerminateInstances'],
])('a cleanup whose credentials expire %s the deletion names the expiry', async (_, service, operation) => {
  const played = await start()
  const { world, fail, run } = played
  fail(service, operation, 'ExpiredToken', () => world.parameters.has('/rke2-action/shop/kubeconfig'))
  const { text } = await run(`uses cluster shop ${ONE} --ttl 23h --teardown always`)
  expect(text).toContain(`Its running machines shut down at ${timerOf(played)}`)
})

test('save --then delete refuses before it stops a cluster that it could not delete', async () => {
  const played = await running(BALANCED)
  await change(played, /^lock load-balancer/)
  await played.refused('save shop --as golden --then delete', 'machine-protected')
  expect(played.world.images.size).toBe(0)
})

test('save --then delete says that the machines which it could not delete have no timer', async () => {
  const { fail, run } = await running()
  fail('ec2', 'TerminateInstances', 'UnauthorizedOperation', ({ DryRun }) => !DryRun)
  expect((await run('save shop --as golden --then delete')).text).toContain(
    'Costs continue for the disks of 2 instances until shop is deleted',
  )
})

test('bake-image says what a machine costs that it could not delete', async () => {
  const played = await start()
  played.fail('ec2', 'TerminateInstances', 'UnauthorizedOperation', ({ DryRun }) => !DryRun)
  expect((await played.run('bake-image')).text).toMatch(/Costs continue for .*1 instance until/)
})

test('with an own machine that is off, neither a cleanup nor a dry run promises a sweep', async () => {
  const { ok, run, joinOwn, shutDown, wait } = await start()
  await ok('invite shop --machines own --servers 1 --agents 1')
  for (const role of ['server', 'agent'] as const) await joinOwn({ cluster: 'shop', role, hostname: role })
  await ok('up shop --ttl 1h')
  await shutDown('agent')
  await wait('2h')
  const down = await run('down shop')
  expect(down).toFailWith('machine-offline')
  expect(down.text).toContain(`free of charge. ${NO_SWEEP}`)
  expect((await ok('down shop --dry-run')).text).toContain('would be refused now, because agent is offline')
  expect(sweptBy(await ok('sweep --dry-run --json'))).toEqual([[], ['shop']])
})
