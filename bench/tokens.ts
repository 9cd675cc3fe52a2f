import { execFile, execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { CreateRoleCommand, IAMClient, PutRolePolicyCommand } from '@aws-sdk/client-iam'
import { PutParameterCommand, SSMClient } from '@aws-sdk/client-ssm'
import { AssumeRoleCommand, STSClient } from '@aws-sdk/client-sts'
import * as z from 'zod'
import { startWireServer } from '../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { systemClock } from '../src/runtime/clock.ts'
import { type Account, openAccount } from '../test/simulator/account/open-account.ts'
import readers from './token-readers.py'

export interface Load {
  agents: number
  /** Parameters that each agent reads. */
  reads: number
  /** Seconds over which the agents start. */
  spread: number
  /** Of the program's random pauses. */
  seed: number
}

const TOKEN = { Name: '/token', Value: 'token', Type: 'SecureString' } as const
const result = z.object({ errors: z.array(z.string().includes('ThrottlingException')), seconds: z.number() })

/**
 * Runs the nodes' program for each agent, against the local cloud at AWS's rates. Both share a virtual clock: in real time a busy host
 * sends too few requests to be throttled much.
 * @param commit default: the checkout
 * @throws ZodError if an agent fails for another reason than throttling
 */
export async function measureTokens(load: Load, commit?: string) {
  const directory = mkdtempSync(join(tmpdir(), 'tokens-'))
  const [clock, credentials] = [join(directory, 'clock'), join(directory, 'credentials')]
  // IAM gets a minute to know the role.
  writeFileSync(clock, '-60')
  const startedAt = Date.now()
  const now = () => startedAt + Number(readFileSync(clock, 'utf8')) * 1000
  const account = openAccount({ ...systemClock, now }, { speed: 1, throttles: true })
  const server = await startWireServer(account.handlers, { authority: account.authority })
  try {
    writeFileSync(credentials, await prepareAccount(account, server.endpoint))
    const words = ['-IS', '-c', readers, programOf(commit), JSON.stringify({ ...load, clock })]
    const { stdout } = await promisify(execFile)('python3', words, {
      env: {
        PATH: process.env['PATH'],
        AWS_ENDPOINT_URL: server.endpoint,
        // Outside EC2 the program reads its credentials from a file, and asks no metadata service.
        AWS_SSM_INSTANCE_ID: 'mi-0aaaaaaaaaaaaaaaa',
        AWS_SSM_REGION_NAME: account.world.region,
        AWS_SHARED_CREDENTIALS_FILE: credentials,
      },
    })
    const { errors, seconds } = result.parse(JSON.parse(stdout))
    return { failed: errors.length, seconds, calls: account.world.calls.get('ssm:GetParameter') ?? 0 }
  } finally {
    account.close()
    await server.close()
    rmSync(directory, { recursive: true })
  }
}

/** The program as a node gets it, without the line that starts it. */
const programOf = (commit?: string) =>
  ['ssm-endpoint', 'sign-request', 'parameter-store']
    .map((name) => `src/platform/nodes/scripts/shared/${name}.py`)
    .map((file) => (commit ? execFileSync('git', ['show', `${commit}:${file}`]) : readFileSync(file)))
    .join('\n')
    .replace('main(*sys.argv[1:])', '')

const allow = (statement: object) =>
  JSON.stringify({ Version: '2012-10-17', Statement: { Effect: 'Allow', ...statement } })

/** Stores the token. @returns a credentials file for a role that may read it */
async function prepareAccount({ world }: Account, endpoint: string): Promise<string> {
  const config = { endpoint, region: world.region, credentials: { ...world.userKey } }
  const [iam, RoleName] = [new IAMClient(config), 'agent']
  const AssumeRolePolicyDocument = allow({ Action: 'sts:AssumeRole', Principal: { AWS: world.account } })
  const PolicyDocument = allow({ Action: 'ssm:GetParameter', Resource: '*' })
  await new SSMClient(config).send(new PutParameterCommand(TOKEN))
  const { Role } = await iam.send(new CreateRoleCommand({ RoleName, AssumeRolePolicyDocument }))
  await iam.send(new PutRolePolicyCommand({ RoleName, PolicyName: 'read', PolicyDocument }))
  const { Credentials: keys } = await new STSClient(config).send(
    new AssumeRoleCommand({ RoleArn: Role?.Arn, RoleSessionName: RoleName }),
  )
  return `[default]
aws_access_key_id = ${keys?.AccessKeyId}
aws_secret_access_key = ${keys?.SecretAccessKey}
aws_session_token = ${keys?.SessionToken}
`
}
