import { expect, test } from '@jest/globals'
import { countResources, injectOutage } from '../sequences/outages.ts'
import { ONE, start } from './running.ts'

const UP = `up shop ${ONE} --checks api --ttl 1d`

/** A play whose calls all pass through the retry policy once an outage is set up. */
async function setUp(...lines: string[]) {
  let isSent = false
  const played = await start({ sendsAll: () => isSent })
  for (const line of lines) await played.ok(line)
  const outage = (at: string, seconds: number) => {
    isSent = true
    return injectOutage(played, { at, seconds })
  }
  return { ...played, outage }
}

test('up survives ten minutes of outage after a launch whose response was lost', async () => {
  const played = await setUp()
  played.outage('RunInstances', 600)
  const { text } = await played.ok(UP)
  expect(text).toContain('is being retried')
  expect(played.names()).toHaveLength(2)
})

test('down survives ten minutes of outage, and leaves nothing', async () => {
  const played = await setUp(UP)
  played.outage('TerminateInstances', 600)
  await played.ok('down shop')
  expect(countResources(played)).toEqual({})
})

test('a run whose lease was taken over during an outage changes nothing afterwards', async () => {
  const played = await setUp(UP)
  const { world, time } = played
  const { end } = played.outage('DescribeNetworkInterfaces', 600)
  time.after(590_000, () => {
    const [[name, lease]] = [...world.parameters].filter(([key]) => key.includes('/lease.'))
    const value = JSON.stringify({ ...JSON.parse(lease.value), run: 'another' })
    world.parameters.set(`${name}0`, { ...lease, name: `${name}0`, value })
  })
  const result = await played.run('down shop')
  expect(end()).toBeDefined()
  expect(result).toFailWith('lease-lost', 'another')
  expect(played.names()).toHaveLength(2)
})

test('a job that is cancelled during an outage ends before the runner kills it', async () => {
  const played = await setUp()
  played.outage('RunInstances', 3600)
  const job = `uses cluster shop ${ONE} --checks api --teardown always`
  const { startedAt, endedAt, text } = await played.run(job, { signal: 'SIGINT', at: { seconds: 120 } })
  expect(text).toContain('shop was not fully deleted')
  expect((endedAt - startedAt) / 1000 - 120).toBeLessThan(285)
})

test('a lost response leaves no second activation', async () => {
  const played = await setUp()
  played.outage('CreateActivation', 0)
  await played.ok('invite site --machines own --servers 1 --agents 0')
  expect(played.world.activations.size).toBe(1)
})

test.each([
  [UP, 'DescribeInstanceTypeOfferings'],
  [UP, 'GetAccountSummary'],
  [UP, 'DescribeActivations'],
  ['down shop', 'DescribeSnapshots'],
  ['down shop', 'DescribeImages'],
])('%s does not wait for the optional call %s', async (line, operation) => {
  const { world, ok } = await setUp(...(line === UP ? [] : [UP]))
  world.faults.inject({ name: `error-before:${operation}`, count: 1000 })
  const { startedAt, endedAt } = await ok(line)
  expect(world.faults.pending()[0]?.count).toBeLessThan(1000)
  expect((endedAt - startedAt) / 1000).toBeLessThan(120)
})

test('a script whose response was lost is sent again only after it has ended', async () => {
  const { account, time, ok, outage } = await setUp()
  const { SendReply } = account.handlers.ec2messages
  // Each script takes 20 s.
  account.handlers.ec2messages.SendReply = (...call) => time.sleep(20_000).then(() => SendReply(...call))
  outage('SendCommand join-agent', 0)
  await ok(UP)
  const [lost, again] = [...account.world.commands.values()].filter(({ comment }) =>
    /join-agent/.test(comment),
  )
  expect(again.requestedAt - lost.requestedAt).toBeGreaterThanOrEqual(20_000)
})

test('a run that never reached AWS doesn’t warn about a lease', async () => {
  const played = await start({ sendsAll: () => true })
  injectOutage(played, { at: 0, seconds: 3600, failure: 'reset' })
  const { exitCode, text } = await played.run(UP)
  expect(exitCode).toBe(1)
  expect(text).not.toContain('lease')
})
