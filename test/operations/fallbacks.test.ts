import { expect, test } from '@jest/globals'
import { AwsFault } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import { SHARED_TOKEN } from '../migrations/recordings.ts'
import { documentedCalls, LINES, operationsOf, playUntil, refusalOf, warningsOf } from './aws-calls.ts'
import { running, start } from './running.ts'

// npm run bench -- refusals refuses every call, and sends the images through a real tunnel.

const protocolsOf = ({ targetGroups }) =>
  [...targetGroups.values()].map(({ healthCheck }) => (healthCheck.https ? 'HTTPS' : 'TCP'))

test('policies/aws-calls.md lists exactly the calls of up, load and down, which warn of nothing', async () => {
  const { run } = await playUntil('up')
  for (const [name, line] of Object.entries(LINES)) {
    const result = await run(line)
    const listed = documentedCalls().flatMap(({ call, command }) => (command === name ? call : []))
    expect([name, warningsOf(result), new Set(listed)]).toEqual([name, [], new Set(operationsOf(result))])
  }
})

test('a cluster comes up without all optional calls, with one warning for each plainer way', async () => {
  const { run, world, leftovers } = await playUntil('up')
  const refused = [
    'GetProducts',
    'GetServiceQuota',
    'DescribeInstanceTypeOfferings',
    'SimulateCustomPolicy',
    'ModifyTargetGroup',
    'GetBucketEncryption',
  ]
  for (const call of refused) world.faults.inject(refusalOf(call))
  const result = await run(LINES.up)
  expect([result.exitCode, result.outputs['verdict']]).toEqual([0, 'pass'])
  const warnings = warningsOf(result)
  expect(warnings).toHaveLength(refused.length)
  for (const warning of warnings)
    expect(warning).toMatch(/: [A-Z]\w+ failed with NeverSeenBefore \(HTTP 40\d.*: nobody has/)
  expect(await leftovers()).toEqual([])
})

test('an essential call fails the run by its name', async () => {
  const { run, world } = await start()
  world.faults.inject(refusalOf('CreateListener'))
  expect((await run('up shop')).text).toContain('AWS refused CreateListener: NeverSeenBefore')
})

test('the simulator can’t veto the boundary of the stack', async () => {
  const { run, world } = await playUntil('up')
  world.faults.inject({ name: 'simulator-denies', count: 100 })
  const result = await run('up shop --agents 0 --json')
  expect([result.exitCode, warningsOf(result)]).toEqual([0, [expect.stringMatching(/simulator says/)]])
})

test('a ready server that fails HTTPS checks brings TCP checks back for good', async () => {
  const { ok, world } = await start()
  world.faults.inject({ name: 'https-check-fails', count: 2 })
  const result = await ok('up shop --agents 0 --json')
  expect(warningsOf(result)).toEqual([expect.stringMatching(/returned to TCP.*shop-server-1.* is ready/)])
  for (const line of ['up shop', 'upgrade shop --restart'])
    expect((await ok(line)).calls).not.toContain('ModifyTargetGroup')
  expect(protocolsOf(world)).toEqual(['TCP', 'TCP'])
  await ok('down shop')
  expect([...world.parameters.keys()]).toEqual([])
})

test('a new cluster gets HTTPS checks before its server passes TCP checks, whose verdict it would have to outlast', async () => {
  const { ok, world, before } = await start()
  const verdicts: string[] = []
  before('elbv2', 'ModifyTargetGroup', ({ TargetGroupArn }) => {
    const { targets } = world.targetGroups.get(TargetGroupArn)
    verdicts.push(...[...targets.values()].map(({ check }) => check.verdict))
  })
  const { text } = await ok('up shop --servers 1 --agents 0')
  expect(text).toMatch(/checks the API servers with HTTPS.*API ready/s)
  expect(verdicts).not.toContain('healthy')
  expect(protocolsOf(world)).toEqual(['HTTPS', 'HTTPS'])
})

test('verdicts from before the switch to HTTPS don’t count', async () => {
  const { ok, wait, world } = await start({ from: `${SHARED_TOKEN}-groups` })
  world.speed = 1
  await wait('10m')
  world.faults.inject({ name: 'https-check-fails', count: 2 })
  expect((await ok('up shop')).text).toMatch(/returned to TCP/)
})

test('a server that fails TCP checks too does not cost the cluster its HTTPS checks', async () => {
  const { ok, run, wait, world, account } = await running('--servers 3 --agents 0')
  const { hypervisor } = account.power
  const probes = { probeTcp: hypervisor.probeTcp, probeHttps: hypervisor.probeHttps }
  Object.assign(hypervisor, { probeTcp: async () => false, probeHttps: async () => 0 })
  await wait('5s')
  expect((await run('up shop --checks balancer')).text).toMatch(/neither with HTTPS nor with TCP/)
  Object.assign(hypervisor, probes)
  await ok('up shop')
  expect(protocolsOf(world)).toEqual(['HTTPS', 'HTTPS'])
})

test('a new bucket that S3 denies for a while is still used', async () => {
  const { ok, world } = await running()
  world.speed = 1
  world.faults.inject({ name: 'bucket-late', count: 1 })
  const result = await ok(LINES.load)
  expect([warningsOf(result), result.endedAt - result.startedAt > 30_000]).toEqual([[], true])
})

test.each([
  [
    'CreateBucket is refused',
    (faults) => faults.inject(refusalOf('CreateBucket')),
    /CreateBucket failed with Never/,
  ],
  ['PutObject is refused', (faults) => faults.inject(refusalOf('PutObject')), /PutObject failed/],
  ['the tags never show', (faults) => faults.inject({ name: 'bucket-without-tags', count: 1 }), /its tags/],
  [
    'the URL is too large',
    (_, ssm) => {
      const { PutParameter } = ssm
      ssm.PutParameter = (input, call) => {
        if (input.Name.endsWith('/image-url')) throw new AwsFault('ValidationException', 'too large')
        return PutParameter(input, call)
      }
    },
    /PutParameter failed with Validation/,
  ],
])('images take the tunnel if %s, and no bucket is left', async (_, inject, cause) => {
  const { ok, run, world, account } = await running()
  // Fake machines have no sessions.
  world.faults.inject(refusalOf('StartSession'))
  inject(world.faults, account.handlers.ssm)
  const result = await run(LINES.load)
  expect(warningsOf(result)).toEqual([expect.stringMatching(cause)])
  expect(result.calls).toContain('StartSession')
  await ok('down shop')
  expect([...world.buckets.keys()]).toEqual(['acme'])
})
