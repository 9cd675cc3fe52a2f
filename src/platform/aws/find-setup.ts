import { GetRoleCommand, paginateListRoles, type Role } from '@aws-sdk/client-iam'
import { policySource } from '../../decisions/permissions/policy-source.ts'
import { setupRoleIn, setupTags } from '../../decisions/permissions/repository.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { AwsClients } from './clients.ts'
import { ignoreErrors } from './errors.ts'
import { callerIdentity } from './identity.ts'
import { allPages } from './pages.ts'
import { findRole } from './roles.ts'
import { tagsOf } from './tag-list.ts'

/** What the caller's role has in its tags. Empty for a user, and for a role that may not read itself. */
export interface SetupOfRole {
  /** ARNs. */
  readonly boundary?: string | undefined
  readonly kmsKey?: string | undefined
  readonly isBoundaryForeign?: boolean
  readonly iamPath?: string | undefined
}

export async function findSetup(aws: Pick<AwsClients, 'iam' | 'sts'>): Promise<SetupOfRole> {
  const tags = tagsOf((await findCallerRole(aws))?.Tags)
  return {
    boundary: tags[setupTags.boundary],
    kmsKey: tags[setupTags.kmsKey],
    isBoundaryForeign: tags[setupTags.foreignBoundary] === 'true',
    iamPath: tags[setupTags.iamPath],
  }
}

/** Undefined for a user, and for a role that may not read itself. */
export async function findCallerRole({
  iam,
  sts,
}: Pick<AwsClients, 'iam' | 'sts'>): Promise<Role | undefined> {
  const RoleName = policySource((await callerIdentity(sts)).arn)?.role
  if (!RoleName) return undefined
  const call = iam.send(new GetRoleCommand({ RoleName }))
  return (await ignoreErrors(['AccessDenied', 'NoSuchEntity'], call))?.Role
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
  // Every role that a job can create has /rke2- in its ARN, so none can pass its own key off as a stack's.
  const ofStacks = (roles ?? []).filter(
    ({ Arn = '' }) => /\/ci-[a-z0-9-]+-[0-9a-f]{8}$/.test(Arn) && !Arn.includes('/rke2-'),
  )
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

/** The tags of the caller's role, if it is a stack's, and the one that is asked for. For any other caller IAM is not asked. */
export async function findStackTags(
  { iam, sts }: Pick<AwsClients, 'iam' | 'sts'>,
  role?: 'main' | 'pull-request',
): Promise<Tags> {
  const { arn } = await callerIdentity(sts)
  const own = setupRoleIn(arn)
  const name = own && own === (role ?? own) ? policySource(arn)?.role : undefined
  return name ? tagsOf((await findRole(iam, name))?.Role?.Tags) : {}
}
