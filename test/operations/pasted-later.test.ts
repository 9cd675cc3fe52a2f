import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from '@jest/globals'
import { commandsIn } from '../security/usage.ts'
import { isChange } from '../simulator/play.ts'
import { SIX } from '../simulator/process/run-job.ts'
import { ONE, running, start } from './running.ts'

type Played = Awaited<ReturnType<typeof start>>

const UP = `up shop ${ONE} --checks api`

/** Each command for the cluster `shop` in a text, with its options. */
const printedIn = (text: string): string[] =>
  [...text.matchAll(/rke2-action (\w+ shop(?: +--[\w=-]+(?: +(?:\d|[a-z]+-\w+-\d|all\b|s3:)[\w:/+-]*)?)*)/g)]
    .map(([, line = '']) => line)
    .map((line) => (line.startsWith('exec') ? `${line} -- true` : line))
    .map((line) => (line.startsWith('kubeconfig') ? `${line} --api-access balancer -- true` : line))
    // Reading logs does no harm.
    .filter((line) => !line.startsWith('logs'))

async function summaryOf({ ok, directory }: Played, more = '') {
  await ok(
    `uses check-inputs+${SIX.join('+')} shop --provision-nodes:servers 1 --provision-nodes:agents 1 ${more}`,
  )
  const job = readdirSync(directory).find((name) => name.startsWith('job-')) ?? ''
  const summary = readFileSync(join(directory, job, 'GITHUB_STEP_SUMMARY'), 'utf8')
  return printedIn(
    commandsIn(summary)
      .map(({ line }) => `rke2-action ${line}`)
      .join('\n'),
  )
}

/** Each leaves the cluster `shop`, and returns the commands that it has printed. */
const PRINTERS: Record<string, (played: Played) => Promise<string[]>> = {
  'a workflow’s summary': summaryOf,
  'the summary of a protected cluster': (played) => summaryOf(played, '--provision-nodes:protect'),
  'the end of up': async ({ ok }) => printedIn((await ok(UP)).text),
  'the end of up --protect': async ({ ok }) => printedIn((await ok(`${UP} --protect`)).text),
  'a cancelled up': async ({ run }) =>
    printedIn((await run(UP, { signal: 'SIGINT', at: /SendCommand/ })).text),
  'hold-on-failure': async ({ run }) =>
    printedIn((await run(`${UP} --teardown on-failure --hold-on-failure 1h -- false`)).text),
  'a refused teardown': async ({ ok, run }) => {
    await ok(`${UP} --protect`)
    return printedIn((await run('down shop')).text)
  },
  'a postponed expiry': async ({ ok, wait, machines, time }) => {
    await ok(`${UP} --ttl 2h`)
    await wait(machines()[0].endsAt - time.now() - 9000)
    return printedIn((await ok('backup shop --on-server')).text)
  },
}

/** Leases are parameters. */
const changesOf = (calls: readonly string[]) =>
  calls.filter((call) => (isChange(call) || call.startsWith('SendCommand')) && !/Parameter/.test(call))

const stateOf = ({ machines, world }: Played) => [
  machines(),
  [...world.parameters.keys()].filter((name) => /^\/rke2-action\/(settings\.)?shop\//.test(name)),
]

describe.each(Object.entries(PRINTERS))('the commands of %s', (_, print) => {
  test('create nothing once the cluster has gone, and leave its namesake alone', async () => {
    const played = await start()
    const { ok, run, wait } = played
    const lines = await print(played)
    expect(lines).not.toEqual([])
    await ok('down shop --protect=false')
    for (const line of lines) {
      const { exitCode, calls } = await run(line)
      expect([line, exitCode, changesOf(calls)]).toEqual([line, line.startsWith('down') ? 0 : 1, []])
    }
    expect(stateOf(played)).toEqual([[], []])
    await wait('1m')
    await ok(`${UP} --ttl 30d`)
    const before = stateOf(played)
    for (const line of lines) {
      const result = await run(line)
      expect(result).toFailWith('cluster-replaced')
      expect([line, changesOf(result.calls), printedIn(result.text)]).toEqual([line, [], []])
    }
    expect(stateOf(played)).toEqual(before)
  })

  test('have the region, and work on their own cluster', async () => {
    const played = await start()
    const lines = await print(played)
    // `down` comes last.
    for (const line of lines.toSorted((a, b) => Number(/^down/.test(a)) - Number(/^down/.test(b)))) {
      expect(line).toContain(`--aws-region ${played.world.region}`)
      expect((await played.run(line)).errors.map(({ code }) => code).join()).not.toMatch(
        /cluster-(replaced|missing)/,
      )
    }
    if (lines.some((line) => line.startsWith('down'))) expect(played.machines()).toEqual([])
  })
})

const asOf = ({ time }: Played) => `--as-of ${new Date(time.now()).toISOString()}`

test.each(['scale shop --agents 2', 'upgrade shop --restart', 'recover shop --confirm shop', 'backup shop'])(
  '%s leaves a namesake alone',
  async (line) => {
    const { refused } = await running()
    await refused(`${line} --as-of 2026-12-24`, 'cluster-replaced')
  },
)

test('what a namesake has left after its expiry stays, and what the cluster itself has left is deleted', async () => {
  const played = await running(`${ONE} --ttl 1h`)
  const own = asOf(played)
  await played.wait('2h')
  await played.refused('down shop --as-of 2026-12-24', 'cluster-replaced')
  await played.refused(`up shop --ttl 1d ${own}`, 'cluster-missing')
  await played.ok(`down shop ${own}`)
  expect(played.world.parameters.size).toBe(0)
})

test('the advice after a failed launch does not delete the cluster that a second run has made of it', async () => {
  const { fail, run, ok, refused, wait } = await start()
  const allow = fail('ec2', 'RunInstances', 'VcpuLimitExceeded', ({ DryRun }) => !DryRun)
  const [down = ''] = printedIn((await run(UP)).text)
  allow()
  await wait('1m')
  await ok(UP)
  await refused(down, 'cluster-replaced')
})

test('a cluster stays the same when a machine is replaced, or all are started again', async () => {
  const played = await running()
  const own = asOf(played)
  await played.lose('shop-agent-1')
  await played.ok('up shop --checks api')
  await played.call('ec2', 'StopInstances', { InstanceIds: played.machines().map((one) => one.instanceId) })
  await played.wait('10m')
  await played.ok('up shop --checks api')
  await played.ok(`up shop --ttl 1d --checks api ${own}`)
  expect(played.daysLeft()).toEqual([1, 1])
})

test('own machines count from their registration, and a new invitation is a namesake too', async () => {
  const played = await start()
  const earlier = asOf(played)
  await played.wait('1m')
  const { text } = await played.ok('invite shop --machines own --servers 1 --agents 0')
  await played.refused(`down shop ${earlier}`, 'cluster-replaced')
  const advice = printedIn((await played.run('scale shop --agents 1')).text)
  await played.joinOwn({ cluster: 'shop', role: 'server', hostname: 'server-1', software: [] })
  await played.refused(`down shop ${earlier}`, 'cluster-replaced')
  expect(text).toContain('can join')
  // Its sentence says that it creates the cluster.
  await played.ok(`${advice[0]} --checks api`)
  await played.ok(`down shop ${asOf(played)}`)
})

test('the advice to restore a lost cluster works without machines, and not on a namesake', async () => {
  const { ok, run, wait, machines } = await running(`${ONE} --backup-to s3://acme --ttl 1h`)
  await ok('backup shop')
  await wait('2h')
  const [restore = ''] = printedIn((await run('up shop')).text)
  expect(restore).toContain('--restore-from s3://acme/shop')
  await ok(`${restore} --checks api`)
  await ok('down shop')
  await ok(UP)
  const before = machines()
  expect([(await run(restore)).exitCode, machines()]).toEqual([1, before])
})

test('a time that can’t be read is refused with the other faults, before any call', async () => {
  const { run } = await start()
  const result = await run('down shop --as-of yesterday --timeout soon')
  expect(result).toFailWith('inputs-invalid', 'as-of: ', 'timeout: ')
  expect(result.calls).toEqual([])
  // As from a variable that is not set.
  expect(await run('down shop --as-of=')).toFailWith('inputs-invalid', 'as-of: ')
})

test('the command that creates a default VPC has the region', async () => {
  const { run, world, account } = await start()
  account.handlers.ec2.DescribeVpcs = () => ({ Vpcs: [] })
  expect(await run(UP)).toFailWith('default-vpc-missing', `create-default-vpc --region ${world.region}`)
})
