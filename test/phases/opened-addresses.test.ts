import { expect, test } from '@jest/globals'
import { describeClaims, newClaim, readClaims } from '../../src/decisions/network/runner-rules.ts'
import { running, usePolicies } from '../operations/running.ts'
import type { Play } from '../simulator/play.ts'

const PUBLIC = '--servers 1 --agents 0 --expose 80,443 --protect'
const [OFFICE, HOME, RUNNER] = ['198.51.100.1', '198.51.100.2', '198.51.100.3']
const from = (address: string) =>
  `--checks api --api-access none --address-url https://ip.example/address/${address}`
const ask = (address: string) => `up shop --allowed-cidrs runner ${from(address)}`
const job = (address: string) => `uses cluster shop --allowed-cidrs runner ${from(address)}`
const LOST = { signal: 'SIGKILL', at: 'next step' } as const

const rulesOf = ({ world }: Play) => [...world.securityGroups.values()].flatMap(({ rules }) => rules)
const opened = (played: Play) => [
  ...new Set(rulesOf(played).flatMap(({ peer }) => /^(198|203)\.[\d.]+/.exec(peer.cidr ?? '')?.[0] ?? [])),
]

/** The simulator has one user, so its claims are given to somebody else. */
function passTo(played: Play, person: string): void {
  for (const rule of rulesOf(played)) rule.description = rule.description?.replace('me@laptop', person)
}

const ranges = (count: number, second = 0) =>
  Array.from({ length: count }, (_, at) => `203.${second}.${at}.0/24`).join(',')

test.each([
  ['a self-hosted runner', '--ttl 30d', '4d', '25h'],
  ['a runner of GitHub', '--ttl 30d --env:RUNNER_ENVIRONMENT github-hosted', '5h', '61m'],
  ['a job without ttl', '', '5h', '61m'],
])('the lease and the address of %s end when its job must have', async (_, options, during, after) => {
  const played = await running(`${PUBLIC} --backup-to s3://acme/shop`)
  await played.run(`${job(RUNNER)} ${options}`, LOST)
  await played.wait(during)
  await played.refused('uses backup shop', 'cluster-busy')
  await played.ok('sweep')
  expect(opened(played)).toEqual([RUNNER])
  await played.wait(after)
  await played.ok('uses backup shop')
  expect(opened(played)).toEqual([])
})

test('a lease that an earlier release wrote for 30 days ends after five', async () => {
  const played = await running(PUBLIC)
  await played.run(job(RUNNER), LOST)
  const [lease] = [...played.world.parameters.values()].filter(({ name }) => name.includes('/lease.'))
  lease.value = JSON.stringify({ ...JSON.parse(lease.value), seconds: 30 * 86_400 })
  await played.wait('121h')
  await played.ok(job(HOME))
})

test('a sweep closes the address of a lost runner, and that of a person after 30 days', async () => {
  const played = await running(PUBLIC)
  await played.ok(ask(OFFICE))
  await played.run(job(RUNNER), LOST)
  usePolicies(played, ['sweep'])
  await played.wait('30d')
  await played.ok('sweep --dry-run')
  expect(opened(played)).toEqual([OFFICE, RUNNER])
  await played.ok('sweep')
  expect(opened(played)).toEqual([OFFICE])
  await played.wait('1d')
  await played.ok('sweep')
  expect(opened(played)).toEqual([])
})

test('an address stays open while anyone has asked for it', async () => {
  const played = await running(PUBLIC)
  await played.ok(ask(OFFICE))
  passTo(played, 'ann@desk')
  await played.wait('20d')
  await played.ok(ask(OFFICE))
  await played.ok(job(OFFICE))
  const { text } = await played.ok(ask(HOME))
  expect(opened(played)).toEqual([HOME, OFFICE])
  expect(text).toContain(`${OFFICE}/32 (ann@desk until 2027-02-03)`)
  await played.wait('11d')
  await played.ok(job(RUNNER))
  expect(opened(played)).toEqual([HOME])
})

test('any up from a person’s address renews it', async () => {
  const played = await running(PUBLIC)
  await played.ok(ask(OFFICE))
  await played.wait('20d')
  await played.ok('up shop --checks api')
  await played.wait('20d')
  await played.ok('sweep')
  expect(opened(played)).toEqual([OFFICE])
})

test('an address that an earlier release opened gets its 30 days from the next up', async () => {
  const played = await running(PUBLIC)
  await played.ok(ask(OFFICE))
  for (const rule of rulesOf(played))
    if (rule.peer.cidr === `${OFFICE}/32`) rule.description = 'rke2-action: machine of uid 1000@desk'
  await played.wait('100d')
  await played.ok('sweep')
  await played.ok(job(RUNNER))
  expect(opened(played)).toEqual([OFFICE])
  await played.wait('31d')
  await played.ok('sweep')
  expect(opened(played)).toEqual([])
})

test('a description has room for any number of people, and lasts as long as any of them', () => {
  const claims = Array.from({ length: 40 }, (_, at) =>
    newClaim(`${at}-${'x'.repeat(at * 5)}`, (at === 1 ? 99 : at) * 86_400_000),
  )
  const description = describeClaims(claims)
  expect(description.length).toBeLessThanOrEqual(255)
  expect(readClaims(description).map(({ until }) => until)).toEqual([claims[1].until, claims[39].until])
})

test('ranges that don’t fit into a running cluster’s group are refused before any change', async () => {
  const played = await running(`${PUBLIC} --allowed-cidrs ${OFFICE}/32`)
  await played.refused(`plan shop --allowed-cidrs ${ranges(15)}`, 'quota-exceeded', 'the limit is 60')
  const result = await played.run(`up shop --allowed-cidrs ${ranges(15)}`)
  expect(result).toFailWith('quota-exceeded', 'the limit is 60')
  expect(result.calls.filter((call) => /SecurityGroupIngress/.test(call))).toEqual([])
  await played.ok('up shop --checks api')
})

test('the rules of the nodes’ group are counted too', async () => {
  const { refused } = await running('--servers 1 --agents 0 --balancer none')
  await refused(`up shop --allowed-cidrs ${ranges(50)}`, 'quota-exceeded', 'inbound rules')
})

test('a full group gets other ranges, and more once its quota is raised', async () => {
  const played = await running(`${PUBLIC} --allowed-cidrs ${ranges(14)}`)
  await played.ok(`up shop --checks api --allowed-cidrs ${ranges(14, 1)}`)
  expect(opened(played).filter((range) => range.startsWith('203.1.'))).toEqual(opened(played))
  played.world.quotas.set('L-0EA8095F', 100)
  await played.ok(`up shop --checks api --allowed-cidrs ${ranges(20)}`)
  expect(opened(played)).toHaveLength(20)
})

test('if the quota can’t be read, ranges that don’t fit leave the former ones open', async () => {
  const played = await running(`${PUBLIC} --allowed-cidrs ${OFFICE}/32`)
  played.fail('servicequotas', 'GetServiceQuota', 'AccessDeniedException')
  await played.refused(`up shop --allowed-cidrs ${ranges(15)}`, 'aws-refused', 'L-0EA8095F')
  expect(opened(played)).toEqual([OFFICE])
})

test('a group that people have filled is refused with their names, and the advice works', async () => {
  const played = await running(`${PUBLIC} --allowed-cidrs ${ranges(13)}`)
  const allowed = `--allowed-cidrs runner,${ranges(13)}`
  await played.ok(`up shop ${allowed} ${from(OFFICE)}`)
  await played.refused(`uses cluster shop ${from(RUNNER)}`, 'quota-exceeded', 'me@laptop', 'without runner')
  await played.ok(`up shop --checks api --allowed-cidrs ${ranges(13)}`)
  await played.ok(`uses cluster shop ${allowed} ${from(RUNNER)}`)
})
