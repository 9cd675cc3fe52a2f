import { CreateRoleCommand, PutRolePolicyCommand } from '@aws-sdk/client-iam'
import { AssumeRoleCommand } from '@aws-sdk/client-sts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { permissions } from '../../src/decisions/permissions/all-permissions.ts'
import type { Permission, PolicyRole } from '../../src/decisions/permissions/permission.ts'
import { rolePolicy } from '../../src/decisions/permissions/role-policy.ts'
import { awsClients } from '../../src/platform/aws/clients.ts'

const TRUST = JSON.stringify({
  Statement: { Effect: 'Allow', Action: 'sts:AssumeRole', Principal: { AWS: '123456789012' } },
})

export const permissionsOf = (role: PolicyRole): Permission[] =>
  permissions.filter(({ roles }) => roles.includes(role))

/** Creates a role with these permissions. Whatever reads credentials from now on gets those of the role. */
export async function assumeRole(
  world: World,
  role: PolicyRole,
  rights: readonly Permission[],
  path = '/',
): Promise<void> {
  // As a user attaches them: the network policy is attached in addition to the deploy policy.
  const policies = { ...(role === 'network' && { deploy: permissions }), [role]: rights }
  const documents = Object.entries(policies).map(([name, held]) =>
    JSON.stringify(rolePolicy(held, name as PolicyRole)),
  )
  await assumePolicies(world, documents, path)
}

/** The same with policy documents. */
export async function assumePolicies(world: World, documents: readonly string[], path = '/'): Promise<void> {
  asUser(world)
  const { iam, sts } = awsClients(world.region)
  const name = `ci-${[...world.roles.keys()].filter((one) => one.startsWith('ci-')).length}`
  const { Role: made } = await iam.send(
    new CreateRoleCommand({ RoleName: name, AssumeRolePolicyDocument: TRUST, Path: path }),
  )
  for (const [at, PolicyDocument] of documents.entries())
    await iam.send(new PutRolePolicyCommand({ RoleName: name, PolicyName: `p${at}`, PolicyDocument }))
  const { Credentials: held } = await sts.send(
    new AssumeRoleCommand({ RoleArn: made?.Arn, RoleSessionName: 'run' }),
  )
  Object.assign(process.env, {
    AWS_ACCESS_KEY_ID: held?.AccessKeyId,
    AWS_SECRET_ACCESS_KEY: held?.SecretAccessKey,
    AWS_SESSION_TOKEN: held?.SessionToken,
  })
}

/** Switches back to the account's user, who has all permissions. */
export function asUser({ userKey }: World): void {
  Object.assign(process.env, {
    AWS_ACCESS_KEY_ID: userKey.accessKeyId,
    AWS_SECRET_ACCESS_KEY: userKey.secretAccessKey,
  })
  delete process.env['AWS_SESSION_TOKEN']
}
