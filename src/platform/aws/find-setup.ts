import { GetRoleCommand } from '@aws-sdk/client-iam'
import { policySource } from '../../decisions/permissions/simulation.ts'
import { setupTags } from '../../decisions/setup/repository.ts'
import type { AwsClients } from './clients.ts'
import { ignoreErrors } from './errors.ts'
import { callerIdentity } from './identity.ts'
import { tagsOf } from './tag-list.ts'

/** The ARNs of the boundary and the key that the caller's role has in its tags. Neither for a user, or a role that may not read itself. */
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
