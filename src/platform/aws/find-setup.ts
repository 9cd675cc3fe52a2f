import { GetRoleCommand, paginateListRoles } from '@aws-sdk/client-iam'
import { policySource } from '../../decisions/permissions/simulation.ts'
import { setupRoleIn, setupTags } from '../../decisions/setup/repository.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { AwsClients } from './clients.ts'
import { ignoreErrors } from './errors.ts'
import { callerIdentity } from './identity.ts'
import { allPages } from './pages.ts'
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

/**
 * The ARN of the KMS key of a stack in this region, whoever the caller is. Any stack's key will do, as the roles of each may use all keys.
 * Undefined also if the caller may not read roles.
 * @param ofRole what `findSetup` has found, which comes first
 */
export async function findSetupKey(
  { iam, region }: Pick<AwsClients, 'iam' | 'region'>,
  ofRole: { readonly kmsKey?: string | undefined } = {},
): Promise<string | undefined> {
  const isInRegion = (arn?: string) => arn?.split(':')[3] === region
  if (isInRegion(ofRole.kmsKey)) return ofRole.kmsKey
  const roles = await ignoreErrors(
    ['AccessDenied'],
    allPages(paginateListRoles({ client: iam }, { MaxItems: 1000 }), 'Roles'),
  )
  // Jobs can create roles only below another path, so none can pass its own key off as a stack's.
  const ofStacks = (roles ?? []).filter(({ Arn = '' }) => /:role\/ci-[a-z0-9-]+-[0-9a-f]{8}$/.test(Arn))
  for (const { RoleName = '' } of ofStacks) {
    const found = await ignoreErrors(['AccessDenied'], findRole(iam, RoleName))
    const key = tagsOf(found?.Role?.Tags)[setupTags.kmsKey]
    if (isInRegion(key)) return key
  }
  return undefined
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
