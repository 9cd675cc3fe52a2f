import { policySource } from '../../decisions/permissions/simulation.ts'
import { setupRoleIn } from '../../decisions/setup/repository.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { AwsClients } from './clients.ts'
import { callerIdentity } from './identity.ts'
import { findRole } from './roles.ts'
import { tagsOf } from './tag-list.ts'

/** The tags of the caller's role, if it is this role of a stack. For any other caller IAM is not asked. */
export async function findStackTags(
  { iam, sts }: Pick<AwsClients, 'iam' | 'sts'>,
  role: 'main' | 'pull-request',
): Promise<Tags> {
  const { arn } = await callerIdentity(sts)
  const name = setupRoleIn(arn) === role ? policySource(arn)?.role : undefined
  return name ? tagsOf((await findRole(iam, name))?.Role?.Tags) : {}
}
