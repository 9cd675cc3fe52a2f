import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { EC2 } from '@aws-sdk/client-ec2'
import { IAM } from '@aws-sdk/client-iam'
import { STS } from '@aws-sdk/client-sts'
import { startLocalCloud } from '../../local-cloud/client.ts'
import { startGithubApi } from '../github-api/github-api.ts'
import { createRole, deployStack } from '../security/stack.ts'
import { type Real, startReal } from './real.ts'
import { root } from './repositories.ts'
import { ACCOUNT, PLAN_ROLE, ROLES } from './roles.ts'

export type Account = Awaited<ReturnType<typeof startAccount>>

/**
 * A local cloud with the stack of `setup`, and a repository whose workflows use it. A job has only the credentials of the role that it assumes.
 * @param flags of the local cloud
 */
export async function startAccount(flags: readonly string[] = []) {
  const real = startReal()
  const program = join(root, 'dist/local-cloud/index.js')
  const { ready, stop } = await startLocalCloud(program, ['--control-plane', 'light', ...flags])
  const { endpoint, region, accessKeyId, secretAccessKey } = ready
  const administrator = { endpoint, region, credentials: { accessKeyId, secretAccessKey } }
  const [ec2, iam, sts] = [new EC2(administrator), new IAM(administrator), new STS(administrator)]
  const callIam = (name, input) => iam[name.replace(/^./, (first) => first.toLowerCase())](input)
  await deployStack(callIam, {
    account: ACCOUNT,
    region,
  })
  const policyOf = (name) => JSON.parse(readFileSync(join(root, `policies/${name}.json`), 'utf8'))
  await createRole(callIam, PLAN_ROLE.name, PLAN_ROLE.policies.map(policyOf))
  const sessions = {}
  for (const RoleArn of [...Object.values(ROLES), PLAN_ROLE.arn])
    sessions[RoleArn] = (await sts.assumeRole({ RoleArn, RoleSessionName: 'job' })).Credentials
  const api = await startGithubApi({ tokens: { 'token-of-the-run': 'write' } })
  const env = {
    GITHUB_API_URL: api.url,
    AWS_ENDPOINT_URL: endpoint,
    AWS_EC2_METADATA_DISABLED: 'true',
    STAND_IN_SESSIONS: JSON.stringify(sessions),
  }
  const run: Real['run'] = (options) =>
    real.run({
      ...options,
      vars: { ...ROLES, AWS_REGION: region, ...options.vars },
      env: { ...env, ...options.env },
    })
  return {
    ready,
    administrator,
    ec2,
    caller: real.caller,
    run,
    /** The variables of somebody who has only these policies. */
    async credentialsWith(policies: readonly object[]) {
      await createRole(callIam, 'colleague', policies)
      const RoleArn = `arn:aws:iam::${ACCOUNT}:role/colleague`
      const { Credentials } = await sts.assumeRole({ RoleArn, RoleSessionName: 'colleague' })
      return {
        ...env,
        PATH: real.programs,
        AWS_ACCESS_KEY_ID: Credentials.AccessKeyId,
        AWS_SECRET_ACCESS_KEY: Credentials.SecretAccessKey,
        AWS_SESSION_TOKEN: Credentials.SessionToken,
      }
    },
    /** Names of the machines that run, sorted. */
    async machines() {
      const Filters = [{ Name: 'instance-state-name', Values: ['pending', 'running'] }]
      const { Reservations = [] } = await ec2.describeInstances({ Filters })
      return Reservations.flatMap(({ Instances = [] }) => Instances)
        .map(({ Tags = [] }) => Tags.find(({ Key }) => Key === 'Name')?.Value)
        .toSorted()
    },
    async close() {
      await stop()
      await api.close()
      real.close()
    },
  }
}
