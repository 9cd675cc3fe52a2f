import { GetPolicyCommand, GetPolicyVersionCommand, type IAMClient } from '@aws-sdk/client-iam'
import { ignoreErrors } from './errors.ts'
import { findProfile } from './roles.ts'

/** ARN of the role in an instance profile; undefined if the profile does not exist, empty if it has no role. */
export async function roleInProfile(iam: IAMClient, name: string): Promise<string | undefined> {
  const found = await findProfile(iam, name)
  return found && (found.InstanceProfile?.Roles?.[0]?.Arn ?? '')
}

/** The default version of a managed policy, as JSON; undefined if it does not exist. */
export async function policyDocument(iam: IAMClient, arn: string): Promise<string | undefined> {
  const found = await ignoreErrors(['NoSuchEntity'], iam.send(new GetPolicyCommand({ PolicyArn: arn })))
  if (!found) return undefined
  const { PolicyVersion } = await iam.send(
    new GetPolicyVersionCommand({ PolicyArn: arn, VersionId: found.Policy?.DefaultVersionId }),
  )
  return decodeURIComponent(PolicyVersion?.Document ?? '')
}
