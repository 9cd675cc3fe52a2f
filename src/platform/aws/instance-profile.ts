import {
  AddRoleToInstanceProfileCommand,
  CreateInstanceProfileCommand,
  CreateRoleCommand,
  type IAMClient,
  PutRolePolicyCommand,
} from '@aws-sdk/client-iam'
import type { Tags } from '../../decisions/state/tags.ts'
import { awsCode, ignoreErrors } from './errors.ts'
import { findProfile } from './roles.ts'
import { tagList } from './tag-list.ts'

/** Name of the role's inline policy. */
export const NODE_POLICY = 'rke2-action'

/** EC2 has another service name in China (AWS China, IAM user guide). */
const trustOfEc2 = (partition: string) =>
  JSON.stringify({
    Version: '2012-10-17',
    Statement: [
      {
        Effect: 'Allow',
        Principal: { Service: partition === 'aws-cn' ? 'ec2.amazonaws.com.cn' : 'ec2.amazonaws.com' },
        Action: 'sts:AssumeRole',
      },
    ],
  })

export interface RoleOptions {
  readonly name: string
  /** The IAM policy of the role, as JSON. */
  readonly policy: string
  readonly partition: string
  /** ARN of the role's permissions boundary. */
  readonly boundary: string | undefined
  /** IAM path of the role and the instance profile. */
  readonly path: string
  readonly tags: Tags
}

/**
 * Creates a role and an instance profile with the same name. Can be repeated after a crash at any point.
 * @param renew whether an existing role gets the policy too
 * @throws LimitExceeded if the profile contains another role
 */
export async function ensureInstanceProfile(
  iam: IAMClient,
  options: RoleOptions,
  renew = false,
): Promise<{ fresh: boolean }> {
  const { name } = options
  if (await roleIn(iam, name)) {
    if (renew) await putPolicy(iam, options)
    return { fresh: false }
  }
  const trust = trustOfEc2(options.partition)
  await Promise.all([ensureRole(iam, options, trust), ensureProfile(iam, options)])
  await addRole(iam, name)
  return { fresh: true }
}

/** Name of the role in an instance profile; undefined if the profile has none or does not exist. */
const roleIn = async (iam: IAMClient, profile: string): Promise<string | undefined> =>
  (await findProfile(iam, profile))?.InstanceProfile?.Roles?.[0]?.RoleName

/** After a lost response the SDK repeats the call, which then fails because the role was already added. */
async function addRole(iam: IAMClient, name: string): Promise<void> {
  try {
    await iam.send(new AddRoleToInstanceProfileCommand({ InstanceProfileName: name, RoleName: name }))
  } catch (error) {
    if (awsCode(error) !== 'LimitExceeded') throw error
    // If IAM does not show the role yet, it was just added by this call.
    const role = await roleIn(iam, name)
    if (role !== undefined && role !== name) throw error
  }
}

/**
 * @param trust policy document that says who may assume the role
 * @param renew whether an existing role gets the policy too
 */
export async function ensureRole(
  iam: IAMClient,
  { name, policy, boundary, path, tags }: RoleOptions,
  trust: string,
  renew = true,
) {
  const created = await ignoreErrors(
    ['EntityAlreadyExists'],
    iam.send(
      new CreateRoleCommand({
        Path: path,
        Tags: tagList(tags),
        RoleName: name,
        AssumeRolePolicyDocument: trust,
        PermissionsBoundary: boundary,
        Description: 'Nodes of one rke2-action cluster',
      }),
    ),
  )
  if (created || renew) await putPolicy(iam, { name, policy })
}

export const putPolicy = (iam: IAMClient, { name, policy }: Pick<RoleOptions, 'name' | 'policy'>) =>
  iam.send(new PutRolePolicyCommand({ RoleName: name, PolicyName: NODE_POLICY, PolicyDocument: policy }))

const ensureProfile = (iam: IAMClient, { name, path, tags }: RoleOptions) =>
  ignoreErrors(
    ['EntityAlreadyExists'],
    iam.send(
      new CreateInstanceProfileCommand({ Path: path, Tags: tagList(tags), InstanceProfileName: name }),
    ),
  )
