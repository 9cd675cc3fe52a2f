import { GetRoleCommand, paginateListRoles } from '@aws-sdk/client-iam'
import { policySource } from '../../decisions/permissions/policy-source.ts'
import { setupRoleIn, setupTags } from '../../decisions/permissions/repository.ts'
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

/** What the caller can learn about the KMS keys of the account's stacks. */
export interface SetupKey {
  /** The ARN of one in this region. Any stack's key will do, as the roles of each may use all keys. */
  readonly arn?: string
  /** Otherwise, the region of one. */
  readonly otherRegion?: string | undefined
  /** Whether the caller may not read some roles, so that it may have missed a key. */
  readonly isHidden?: boolean
}

/** @param ofRole what `findSetup` has found, which comes first */
export async function findSetupKey(
  { iam, region }: Pick<AwsClients, 'iam' | 'region'>,
  ofRole: { readonly kmsKey?: string | undefined },
): Promise<SetupKey> {
  let otherRegion = ofRole.kmsKey?.split(':')[3]
  if (ofRole.kmsKey && otherRegion === region) return { arn: ofRole.kmsKey }
  const roles = await ignoreErrors(
    ['AccessDenied'],
    allPages(paginateListRoles({ client: iam }, { MaxItems: 1000 }), 'Roles'),
  )
  let isHidden = !roles
  // Jobs can create roles only below another path, so none can pass its own key off as a stack's.
  const ofStacks = (roles ?? []).filter(({ Arn = '' }) => /:role\/ci-[a-z0-9-]+-[0-9a-f]{8}$/.test(Arn))
  for (const { RoleName = '' } of ofStacks) {
    const tags = await ignoreErrors(
      ['AccessDenied'],
      findRole(iam, RoleName).then((found) => tagsOf(found?.Role?.Tags)),
    )
    const arn = tags?.[setupTags.kmsKey]
    if (arn?.split(':')[3] === region) return { arn }
    otherRegion ??= arn?.split(':')[3]
    isHidden ||= !tags
  }
  return { otherRegion, isHidden }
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
