import { GetRoleCommand } from '@aws-sdk/client-iam'
import { policySource } from '../../decisions/permissions/simulation.ts'
import { setupRoleIn, setupTags } from '../../decisions/setup/repository.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { AwsClients } from './clients.ts'
import { ignoreErrors } from './errors.ts'
import { callerIdentity } from './identity.ts'
import { findRole } from './roles.ts'
import { tagsOf } from './tag-list.ts'

/** The ARNs of the boundary and the key that the caller's role has in its tags. Empty for a user, and for a role that may not read itself. */
export async function findSetup({
  iam,
  sts,
}: Pick<AwsClients, 'iam' | 'sts'>): Promise<Partial<Record<'boundary' | 'kmsKey', string | undefined>>> {
  const RoleName = policySource((await callerIdentity(sts)).arn)?.role
  if (!RoleName) return {}
  const found = await ignoreErrors(
    ['AccessDenied', 'NoSuchEntity'],
    iam.send(new GetRoleCommand({ RoleName })),
  )
  const tags = tagsOf(found?.Role?.Tags)
  return { boundary: tags[setupTags.boundary], kmsKey: tags[setupTags.kmsKey] }
}

/** The tags of the caller's role, if it is this role of a stack. For any other caller IAM is not asked. */
export async function findStackTags(
  { iam, sts }: Pick<AwsClients, 'iam' | 'sts'>,
  role: 'main' | 'pull-request',
): Promise<Tags> {
  const { arn } = await callerIdentity(sts)
  const name = setupRoleIn(arn) === role ? policySource(arn)?.role : undefined
  return name ? tagsOf((await findRole(iam, name))?.Role?.Tags) : {}
}
