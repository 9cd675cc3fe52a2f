import { expect, test } from '@jest/globals'
import { ELB, secondsOf, setUp, UP } from './outage-setup.ts'

const THREE = 'up shop --servers 3 --agents 0 --checks api --ttl 1d --balancer none'
const OLD_ENOUGH = '10m'

/** The first call that the run has waited for, if it has taken as long as the outage. */
const delayOf = (result) =>
  secondsOf(result) < 500 ? 'none' : (/\w+ fails with/.exec(result.text)?.[0] ?? result.text)

async function during(service, first: string, line: string, lost: string[] = []) {
  const played = await setUp(first)
  await played.wait(OLD_ENOUGH)
  await played.lose(...lost)
  played.outage({ service })
  return { ...played, result: await played.ok(line) }
}

test.each([
  ['up shop --checks api', 'iam', UP],
  ['up shop --checks api', 'sts', UP],
  ['up shop --checks api', ELB, THREE],
  ['plan shop', 'iam', UP],
  ['plan shop', 'sts', UP],
  ['plan shop', ELB, THREE],
  ['scale shop --agents 2', 'iam', UP],
  ['scale shop --agents 2', 'sts', UP],
  ['scale shop --servers 1', ELB, THREE],
])('%s goes on without %s, and says so', async (line, service, first) => {
  const { result } = await during(service, first, line)
  expect(delayOf(result)).toBe('none')
  expect(result.text).toContain('is unavailable')
})

test.each([ELB, 'iam', 'sts'])('recover replaces lost servers while %s is down', async (service) => {
  const recover = 'recover shop --confirm shop --checks api'
  const { result, names } = await during(service, THREE, recover, ['shop-server-2', 'shop-server-3'])
  expect([delayOf(result), names().length]).toEqual(['none', 3])
})

test('a new cluster without a load balancer does not wait for Elastic Load Balancing', async () => {
  const played = await setUp()
  played.outage({ service: ELB })
  expect(delayOf(await played.ok(THREE))).toBe('none')
})

test.each([
  ['up shop --checks api --backup-to s3://acme/shop', 'iam', 'PutRolePolicy'],
  // A hold on any resource limits how far the timers may move.
  ['up shop --checks api --ttl 2d', 'iam', 'TagRole'],
  ['scale shop --agents 2', ELB, 'RunInstances'],
])('%s waits for %s, which it needs', async (line, service, call) => {
  const { result } = await during(service, UP, line)
  expect(result.calls).toContain(call)
  expect(secondsOf(result)).toBeGreaterThan(600)
})

test('the first agent waits for IAM, because no machine shows which role it gets', async () => {
  const { result, world } = await during('iam', THREE, 'scale shop --agents 1')
  expect(secondsOf(result)).toBeGreaterThan(600)
  expect(new Set([...world.instances.values()].map(({ profileName }) => profileName)).size).toBe(2)
})
