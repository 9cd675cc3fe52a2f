import { expect, test } from '@jest/globals'
import { AwsFault } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import { packedFile } from '../simulator/nodes/script.ts'
import { running } from './running.ts'

const THREE = '--servers 3 --agents 1'
const DRILL = 'verify shop --checks etcd --drills lose-one-server'

const FAULTS = {
  expired: (service: string) =>
    new AwsFault(
      { ec2: 'RequestExpired', ssm: 'ExpiredTokenException' }[service] ?? 'ExpiredToken',
      'expired',
    ),
  revoked: (service: string) =>
    new AwsFault(
      { ec2: 'UnauthorizedOperation', ssm: 'AccessDeniedException' }[service] ?? 'AccessDenied',
      'denied',
    ),
  outage: (service: string) =>
    new AwsFault(
      { ec2: 'InternalError', ssm: 'InternalServerError' }[service] ?? 'InternalFailure',
      'internal',
      {
        status: 500,
      },
    ),
}

const BLAME =
  /not highly available|has not recovered|no answer from|no node responded|journalctl|failed \(|rolling back|To roll back/

/** After the first call that matches, such as `SendCommand rke2-action drain-node`, all calls of the user fail. @returns what ends that */
function failAfter({ account, world, time }, call: RegExp, fault: keyof typeof FAULTS, seconds = Infinity) {
  let since: number | undefined
  for (const [service, handlers] of Object.entries(account.handlers))
    for (const [operation, handle] of Object.entries(handlers))
      handlers[operation] = (input, caller) => {
        if (caller.accessKeyId !== world.userKey.accessKeyId) return handle(input, caller)
        if (time.now() < since + seconds * 1000) throw FAULTS[fault](service)
        if (call.test(`${operation} ${input.Comment}`)) since ??= time.now()
        return handle(input, caller)
      }
  return () => {
    since = -Infinity
    seconds = 0
  }
}

test.each([
  ['expired', 'credentials have expired'],
  ['revoked', 'role lacks'],
  ['outage', 'has an outage'],
] as const)('a drill that can’t start its server again says so, and how (%s)', async (fault, advice) => {
  const played = await running(THREE)
  const end = failAfter(played, /^StopInstances/, fault)

  const { text } = await played.run(`${DRILL} --timeout 2m`)

  const stopped = played.machines().find(({ state }) => state !== 'running')
  expect(text).toContain('shop could not be verified: lose-one-server')
  expect(text).toContain(`the drill has stopped ${stopped.name}`)
  expect(text).toContain(`aws ec2 start-instances --region eu-west-1 --instance-ids ${stopped.instanceId}`)
  expect(text).toContain(advice)
  expect(text).not.toMatch(BLAME)
  end()
  await played.ok('verify shop --checks etcd')
  expect(played.machines().filter(({ state }) => state !== 'running')).toEqual([])
})

test.each([
  ['before the stop', /drill-writer/],
  ['between the tag and the stop', /^CreateTags/],
  ['while the cluster recovers', /^DeleteTags/],
])(
  'credentials that expire %s leave a drill undecided, with no word of a stopped server',
  async (_, call) => {
    const played = await running(THREE)
    failAfter(played, call, 'expired')

    const { text } = await played.run(DRILL)

    expect(text).toContain('shop could not be verified: lose-one-server')
    expect(text).toContain('credentials have expired')
    expect(text).not.toContain('the drill has stopped')
    expect(text).not.toMatch(BLAME)
  },
)

test('EC2 without capacity for the stopped server is no fault of the cluster', async () => {
  const { run, fail } = await running(THREE)
  fail('ec2', 'StartInstances', 'InsufficientInstanceCapacity')
  const { text } = await run(DRILL)
  expect(text).toContain('shop could not be verified: lose-one-server')
  expect(text).toContain('aws ec2 start-instances')
})

test.each([
  ['verify shop', /^SendCommand/],
  ['verify shop --checks conformance --conformance quick', /check-conformance-start/],
  ['upgrade shop --rke2-version v1.36 --checks api', /drain-node/],
  ["upgrade shop --rke2-config 'kubelet-arg: [v=3]' --checks api", /upgrade-rke2/],
  ['scale shop --agents 2', /join-agent/],
  ['recover shop --confirm shop', /^SendCommand/],
])('%s names the expired credentials, and blames nothing else', async (line, call) => {
  const played = await running(`${THREE} --rke2-version v1.35`)
  failAfter(played, call, 'expired')

  const { text, exitCode } = await played.run(line)

  expect(exitCode).not.toBe(0)
  expect(text).toContain('credentials have expired')
  expect(text).not.toMatch(BLAME)
})

test.each([
  [DRILL, /^StopInstances/, 'shop could not be verified: lose-one-server'],
  [
    'upgrade shop --rke2-version v1.36 --checks api',
    /drain-node/,
    '4 of 4 nodes, but could not be verified: upgrade',
  ],
])('%s names an outage that has outlasted the test requests', async (line, call, headline) => {
  const played = await running(`${THREE} --rke2-version v1.35`)
  failAfter(played, call, 'outage', 180)
  // A node ends the requests if it hears nothing from the run for long.
  const endedAt = played.time.now() + 60_000
  played.account.amend('drill-writes', ({ now }) => now > endedAt && { running: false })
  played.account.scripts['request-log'] = ({ now }) => packedFile(`${endedAt} write ok 5 1\n${now}\n`)

  const { text } = await played.run(line)

  expect(text).toContain(headline)
  expect(text).toMatch(/the test requests ended while this run waited \d+ s for AWS/)
  expect(text).not.toContain('journalctl')
  expect(played.machines().filter(({ state }) => state !== 'running')).toEqual([])
})
