import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts'
import { expect, test } from '@jest/globals'
import { refreshByAwsTime, useAwsTime } from '../../../src/platform/aws/aws-time.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { isRetryable } from '../../../src/platform/aws/errors.ts'
import { presign } from '../../../src/platform/aws/s3-sdk.ts'
import { setTime, startStopwatch, steadyNow, systemClock } from '../../../src/runtime/clock.ts'
import { replaceMembers } from '../../simulator/process/replace-members.ts'
import { skipWaits } from '../../simulator/skip-waits.ts'

const HOUR = 3_600_000
const OF_AWS = { 'x-amzn-requestid': '1' }
const credentials = { accessKeyId: 'AKIA', secretAccessKey: 'secret' }

const signedAt = (stamp: string) => Date.parse(stamp.replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:'))

/** Calls a service whose clock is `aheadMs` ahead of this machine's, and which rejects a signature that is five minutes off. */
async function call(aheadMs: number, headers: object = OF_AWS) {
  const handle = async (request) => {
    const now = Date.now() + aheadMs
    const isValid = Math.abs(signedAt(request.headers['x-amz-date']) - now) < 300_000
    const response = {
      statusCode: isValid ? 200 : 403,
      headers: { ...headers, date: new Date(now).toUTCString() },
      body: Buffer.from(
        isValid ? '' : '<ErrorResponse><Error><Code>SignatureDoesNotMatch</Code></Error></ErrorResponse>',
      ),
    }
    return { response }
  }
  const client = new STSClient({
    region: 'eu-west-1',
    credentials,
    maxAttempts: 1,
    requestHandler: { handle },
  })
  await useAwsTime(client).send(new GetCallerIdentityCommand())
}

test.each([OF_AWS, { server: 'AmazonEC2' }, { server: 'AmazonS3' }])(
  'an answer with %j sets the time, and the rejected request is sent again',
  async (headers) => {
    skipWaits()
    const steady = steadyNow(systemClock)
    await call(5 * HOUR, headers)
    expect(systemClock.now()).toBe(Date.now() + 5 * HOUR)
    expect(steadyNow(systemClock)).toBe(steady)
  },
)

test.each([
  ['a proxy', { server: 'squid' }],
  ['a cache', { ...OF_AWS, age: '60' }],
  ['a store that imitates S3', { server: 'MinIO', 'x-amz-request-id': '1' }],
])('the date of %s does not count', async (_, headers) => {
  skipWaits()
  await call(-60_000, headers)
  expect(systemClock.now()).toBe(Date.now())
})

test('with a wrong clock, an ordinary refusal is not taken for one that a retry may help', async () => {
  await skipWaits().pass(700)
  const now = Date.now() + 5 * HOUR
  setTime(now)
  const response = () => ({
    statusCode: 403,
    headers: { ...OF_AWS, date: new Date(now).toUTCString() },
    body: Buffer.from('<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>'),
  })
  const requestHandler = { handle: async () => ({ response: response() }) }
  const client = useAwsTime(
    new STSClient({ region: 'eu-west-1', credentials, maxAttempts: 1, requestHandler }),
  )
  const error = await client.send(new GetCallerIdentityCommand()).catch((refusal) => refusal)
  expect(error.name).toBe('AccessDenied')
  expect(isRetryable(error)).toBe(false)
})

test('a right clock keeps its milliseconds', async () => {
  await skipWaits().pass(700)
  await call(0)
  expect(systemClock.now()).toBe(Date.now())
})

test('a machine that was suspended catches up at its next call', async () => {
  skipWaits()
  setTime(Date.now() - HOUR)
  await call(0)
  expect(systemClock.now()).toBe(Date.now())
})

test('the stopwatch of a lease shows a suspension before the next call', () => {
  skipWaits()
  setTime(Date.now())
  const passedMs = startStopwatch(systemClock)
  const awake = Date.now() + HOUR
  // At the end of this file, Jest would undo a spy once more, and so leave the virtual clock to all later files.
  const restore = replaceMembers(Date, { now: () => awake })
  const measured = passedMs()
  restore()
  expect(measured).toBe(HOUR)
})

test('a presigned URL is valid from AWS’s time', async () => {
  skipWaits()
  setTime(Date.now() + 5 * HOUR)
  const aws = awsClients('eu-west-1')
  Object.assign(aws.ssm.config, { credentials })
  const url = new URL(await presign(aws, 'eu-west-1', { bucket: 'acme', key: 'file' }, 60))
  expect(signedAt(url.searchParams.get('X-Amz-Date'))).toBe(systemClock.now())
})

test.each([5, -5])(
  'credentials are kept until they expire by AWS’s time, %d hours from here',
  async (hours) => {
    const time = skipWaits()
    setTime(Date.now() + hours * HOUR)
    const lookups: unknown[] = []
    const provide = refreshByAwsTime(async (options) => {
      lookups.push(options)
      return { expiration: new Date(systemClock.now() + HOUR) }
    })
    await provide()
    await time.pass(HOUR / 2)
    await provide()
    expect(lookups).toHaveLength(1)
    await time.pass(HOUR / 2)
    await provide()
    expect(lookups[1]).toEqual({ forceRefresh: true })
  },
)
