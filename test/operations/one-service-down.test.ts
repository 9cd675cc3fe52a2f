import { expect, test } from '@jest/globals'
import {
  addClaim,
  addClassicService,
  addControllerService,
  addNetworkService,
  siteOfShop,
} from '../phases/services.ts'
import { countResources } from '../sequences/outages.ts'
import { DAY, ELB, JOB, secondsOf, setUp, UP } from './outage-setup.ts'

const OPEN = '--allowed-cidrs runner --address-url http://mock.test/address/198.51.100.7'

test.each([ELB, 'iam', 'ssm'] as const)(
  'down terminates the machines while %s is down, and deletes the rest afterwards',
  async (service) => {
    const played = await setUp(UP)
    const { secondsUntil } = played.outage({ service })
    const { outputs } = await played.ok('down shop --json')
    expect(secondsUntil('machines')).toBeLessThan(60)
    expect(countResources(played)).toEqual({})
    expect(JSON.parse(outputs['removed']).instances).toHaveLength(2)
  },
)

test('a service that never answers holds up the machines for a minute', async () => {
  const played = await setUp(UP)
  const { secondsUntil } = played.outage({ service: 'iam', failure: 'silence' })
  await played.ok('down shop')
  expect(secondsUntil('machines')).toBeLessThan(60)
  expect(secondsUntil('balancer')).toBeLessThan(60)
})

test('down waits once for a service that stays down, and says what it could not delete', async () => {
  const played = await setUp(UP)
  played.outage({ service: ELB, seconds: DAY })
  const result = await played.run('down shop')
  expect(result).toFailWith('aws-outage')
  expect(played.names()).toEqual([])
  expect(secondsOf(result)).toBeLessThan(1500)
})

test.each([ELB, 'iam', 'ssm'] as const)(
  'what Kubernetes has created is deleted, although %s is down until the machines are gone',
  async (service) => {
    const played = await setUp(UP)
    const site = siteOfShop(played)
    for (const add of [addClassicService, addNetworkService, addControllerService]) await add(played, site)
    // Only a server knows whose volume this is.
    if (service !== 'ssm') addClaim(played, site, 'vol-0aaaaaaaaaaaaaaaa')
    const { secondsUntil } = played.outage({ service })
    await played.ok('down shop')
    expect(secondsUntil('machines')).toBeLessThan(60)
    expect(countResources(played)).toEqual({})
  },
)

test('a volume whose reclaim policy no server can tell stays, and is named', async () => {
  const played = await setUp(UP)
  const site = siteOfShop(played)
  const id = addClaim(played, site, 'vol-0aaaaaaaaaaaaaaaa', site.instanceIds[0])
  played.outage({ service: 'ssm' })
  const { outputs } = await played.ok('down shop --json')
  expect([...played.world.volumes.keys()]).toEqual([id])
  expect(JSON.parse(outputs['doubtful'])).toMatchObject([{ id, why: expect.stringMatching(/may be Retain/) }])
})

test('a protected cluster keeps its machines while Systems Manager is down', async () => {
  const played = await setUp('up shop --servers 1 --agents 0 --min-zones 1 --checks api --protect')
  played.outage({ service: 'ssm' })
  await played.refused('down shop', 'cluster-protected')
})

test('an outage of all of AWS is no reason to delete without the lease', async () => {
  const played = await setUp(UP)
  await played.run(JOB, { signal: 'SIGKILL', at: 'next step' })
  played.outage({})
  await played.refused('down shop', 'cluster-busy')
})

test('a run that is known to hold the lease keeps its machines while Systems Manager is down', async () => {
  const played = await setUp(UP)
  await played.run(JOB, { signal: 'SIGKILL', at: 'next step' })
  played.time.after(60_000, () => played.outage({ service: 'ssm' }))
  await played.refused('down shop --on-busy wait', 'timeout')
})

test('a post step waits for a network that is gone before its first call', async () => {
  const played = await setUp()
  played.outage({ at: 1, failure: 'reset' })
  await played.ok(`${JOB} --teardown always`)
  expect(countResources(played)).toEqual({})
})

test('a post step closes the runner’s address while Systems Manager is down', async () => {
  const played = await setUp()
  const { end } = played.outage({ at: 1, service: 'ssm' })
  const closings: number[] = []
  played.before('ec2', 'RevokeSecurityGroupIngress', () => closings.push(played.time.now()))
  await played.run(`${JOB} ${OPEN} -- false`)
  expect(played.isOpen()).toBe(false)
  expect(closings.at(-1)).toBeLessThan(end())
})

test.each([
  [ELB, 'status'],
  [ELB, 'silence'],
  ['ssm', 'silence'],
  ['iam', 'reset'],
] as const)(
  'a cancelled job without %s (%s) terminates its machines, and reports in time',
  async (service, failure) => {
    const played = await setUp()
    const { end, secondsUntil } = played.outage({ at: 1, service, failure, seconds: DAY })
    const { endedAt, text } = await played.run(`${JOB} --teardown always`, {
      signal: 'SIGINT',
      at: /RegisterTargets/,
    })
    expect(secondsUntil('machines')).toBeLessThan(60)
    expect(text).toContain('shop was not fully deleted')
    expect((endedAt - end()) / 1000 + DAY).toBeLessThan(260)
  },
)

test.each([ELB, 'ssm'] as const)(
  'the post step of a cancelled action does not hold up that which deletes, while %s is down',
  async (service) => {
    const played = await setUp()
    const { secondsUntil } = played.outage({ at: 4, service, seconds: DAY })
    const job = 'uses chain shop --servers 1 --agents 1 --min-zones 1 --teardown always'
    await played.run(job, { signal: 'SIGINT', at: /SendCommand join-agent/ })
    expect(secondsUntil('machines')).toBeLessThan(90)
  },
)

test('a job deletes a load balancer that has outlived its machines while Systems Manager is down', async () => {
  const played = await setUp(UP)
  await played.lose(...played.names())
  const { secondsUntil } = played.outage({ service: 'ssm' })
  await played.ok('uses teardown shop')
  expect(secondsUntil('balancer')).toBeLessThan(60)
})

test.each(['status', 'silence'] as const)(
  'the post steps of a cancelled job share one deadline (%s)',
  async (failure) => {
    const played = await setUp()
    const { end } = played.outage({ at: 5, failure, seconds: DAY })
    const job = `uses chain shop --servers 1 --agents 1 --min-zones 1 --teardown always ${OPEN}`
    const { endedAt, text } = await played.run(job, { signal: 'SIGINT', at: /SendCommand cilium-rollout/ })
    expect(text).toContain('shop was not fully deleted')
    expect((endedAt - end()) / 1000 + DAY).toBeLessThan(275)
  },
)

test.each([
  ['list', 'iam', /could not list IAM roles/],
  ['list', ELB, /could not list load balancers/],
  ['list', 'ssm', /no server answered/],
  ['sweep', 's3', /S3 is unavailable/],
  ['backup shop', 'iam', /could not check whether the nodes’ roles/],
  ['backup shop', 'sts', /STS is unavailable/],
  ['backup shop', ELB, /could not check whether the shutdown timers/],
] as const)('%s goes on without %s, and says so', async (line, service, words) => {
  const played = await setUp(`${UP} --backup-to s3://acme/shop`)
  played.outage({ service })
  const result = await played.ok(line)
  expect(result.text).toMatch(words)
  expect(secondsOf(result)).toBeLessThan(120)
})

test('a backup to a new bucket waits for IAM, which must allow that', async () => {
  const played = await setUp(UP)
  played.outage({ service: 'iam' })
  const { calls } = await played.ok('backup shop --backup-to s3://acme/shop')
  expect(calls).toContain('PutRolePolicy')
})

test('list waits out an outage of all of AWS, and is complete', async () => {
  const played = await setUp(UP)
  played.outage({ at: 'DescribeInstances' })
  expect((await played.ok('list')).text).not.toMatch(/could not|unavailable/)
})
