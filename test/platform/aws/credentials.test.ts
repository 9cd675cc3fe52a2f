import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { DescribeVpcsCommand } from '@aws-sdk/client-ec2'
import { GetParameterCommand } from '@aws-sdk/client-ssm'
import { GetCallerIdentityCommand } from '@aws-sdk/client-sts'
import { afterEach, expect, test } from '@jest/globals'
import {
  credentialsDocument,
  newCredentials,
} from '../../../local-cloud/src/simulated-aws/world/instance-credentials.ts'
import { startWireServer, testKey } from '../../../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { reportCaller } from '../../../src/context/open-context.ts'
import { useAccount } from '../../../src/platform/aws/account.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { saveEnv } from '../../save-env.mjs'

const restoreEnv = saveEnv()
const closing: (() => unknown)[] = []
afterEach(async () => {
  restoreEnv()
  useAccount({})
  for (const close of closing.splice(0)) await close()
})

/** A process without credentials: no files, no environment, and a metadata service on loopback with these answers. */
async function withoutCredentials(metadata: Record<string, string> = {}, more: Record<string, string> = {}) {
  const requests: string[] = []
  const server = createServer(({ url = '' }, response) => {
    requests.push(url)
    const answer = metadata[url]
    response.writeHead(answer === undefined ? 404 : 200).end(answer)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  closing.push(() => server.close())
  for (const name of Object.keys(process.env))
    if (/^(AWS|GITHUB|ACTIONS)_/.test(name)) delete process.env[name]
  Object.assign(process.env, {
    AWS_EC2_METADATA_SERVICE_ENDPOINT: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    AWS_CONFIG_FILE: '/dev/null',
    AWS_SHARED_CREDENTIALS_FILE: '/dev/null',
    AWS_ENDPOINT_URL: 'http://127.0.0.1:9',
    ...more,
  })
  return requests
}

const ACTIONS = { GITHUB_ACTIONS: 'true' }
const TOKEN = { ...ACTIONS, ACTIONS_ID_TOKEN_REQUEST_URL: 'https://token.example' }

test.each([
  ['a job without id-token: write', ACTIONS, /permissions: \{ id-token: write, contents: read \}/],
  [
    'a job without configure-aws-credentials',
    TOKEN,
    /Run aws-actions\/configure-aws-credentials before this step/,
  ],
  ['a developer’s machine', {}, /aws sso login/],
])('%s: the hint is the same whichever service is called first', async (_, env, words) => {
  await withoutCredentials({}, env)
  const { ec2, ssm, sts } = awsClients('eu-west-1')
  const calls = [
    ec2.send(new DescribeVpcsCommand({})),
    ssm.send(new GetParameterCommand({ Name: '/a' })),
    sts.send(new GetCallerIdentityCommand({})),
  ]
  for (const call of calls) {
    const description = describeError(await call.catch((error: unknown) => error))
    expect(description).toMatch(/^there are no AWS credentials: /)
    expect(description).toMatch(words)
    expect(description.split('\n')).toHaveLength(2)
  }
})

/** The log of a run whose caller has this ARN. */
async function reportOf(arn: string, credentials: object) {
  const server = await startWireServer(
    { sts: { GetCallerIdentity: () => ({ Account: '123456789012', Arn: arn, UserId: 'A' }) } },
    { authority: { keyOf: () => credentials as never, now: Date.now } },
  )
  closing.push(server.close)
  process.env['AWS_ENDPOINT_URL'] = server.endpoint
  const lines: string[] = []
  const log = {
    info: (line: string) => lines.push(`info ${line}`),
    warning: (line: string) => lines.push(`warning ${line}`),
  }
  await reportCaller({ aws: awsClients('eu-west-1'), log: log as never })
  return lines
}

test('a run that uses the role of its EC2 instance reports it', async () => {
  const held = newCredentials(Date.now(), 6 * 3_600_000)
  const role = '/latest/meta-data/iam/security-credentials/'
  const requests = await withoutCredentials({
    '/latest/api/token': 'token',
    [role]: 'runners',
    [`${role}runners`]: credentialsDocument(held),
  })
  const arn = 'arn:aws:sts::123456789012:assumed-role/runners/i-0123456789abcdef0'
  const { secretAccessKey, token: sessionToken } = held
  expect(await reportOf(arn, { secretAccessKey, sessionToken })).toEqual([
    expect.stringMatching(/^info AWS account/),
    expect.stringMatching(
      /^warning .*uses the role of this machine, i-0123456789abcdef0: arn:.*To use another role/,
    ),
  ])
  expect(requests).toContain(`${role}runners`)
})

test('an account of this process replaces the endpoint and keys of the environment', async () => {
  const server = await startWireServer(
    { sts: { GetCallerIdentity: () => ({ Account: '111122223333' }) } },
    { authority: { keyOf: () => testKey as never, now: Date.now } },
  )
  closing.push(server.close)
  await withoutCredentials({}, { AWS_PROFILE: 'other', AWS_USE_FIPS_ENDPOINT: 'true' })
  useAccount({ endpoint: server.endpoint, credentials: testKey })
  const { Account } = await awsClients('eu-west-1').sts.send(new GetCallerIdentityCommand({}))
  expect(Account).toBe('111122223333')
})

test('a run reports which role it uses', async () => {
  const keys = { AWS_ACCESS_KEY_ID: testKey.accessKeyId, AWS_SECRET_ACCESS_KEY: testKey.secretAccessKey }
  const requests = await withoutCredentials({}, keys)
  const arn = 'arn:aws:sts::123456789012:assumed-role/ci/GitHubActions'
  expect(await reportOf(arn, testKey)).toEqual([`info AWS account 123456789012 in eu-west-1, as ${arn}`])
  expect(requests).toEqual([])
})
