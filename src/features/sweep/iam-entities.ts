import { type IAMClient, paginateListInstanceProfiles, paginateListRoles } from '@aws-sdk/client-iam'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { allPages } from '../../platform/aws/pages.ts'
import { findProfile, findRole } from '../../platform/aws/roles.ts'
import { tagsOf } from '../../platform/aws/tag-list.ts'
import type { IamEntity } from './stray-roles.ts'

// A company may keep other roles below a path that it requires.
const isOurs = (prefix: string, path = '', name = '') =>
  prefix === OWN_PATH || `${path}${name}`.startsWith(`${prefix}rke2-`)

/** The names of our roles below a path, in all regions. */
const listOwnRoles = async (client: IAMClient, PathPrefix: string): Promise<string[]> =>
  (await allPages(paginateListRoles({ client }, { PathPrefix, MaxItems: 1000 }), 'Roles'))
    .filter(({ Path, RoleName }) => isOurs(PathPrefix, Path, RoleName))
    .flatMap(({ RoleName }) => RoleName ?? [])

/** Our roles below a path. IAM's list has neither tags nor boundaries, so each is read by itself. */
export async function findOwnRoles(iam: IAMClient, prefix: string): Promise<IamEntity[]> {
  const found: IamEntity[] = []
  for (const name of await listOwnRoles(iam, prefix)) {
    const { Path: path, CreateDate, Tags, PermissionsBoundary } = (await findRole(iam, name))?.Role ?? {}
    const boundary = PermissionsBoundary?.PermissionsBoundaryArn
    if (path && CreateDate)
      found.push({ kind: 'role', name, path, boundary, tags: tagsOf(Tags), createdAt: CreateDate.getTime() })
  }
  return found
}

/** Our instance profiles below a path. */
export async function findOwnProfiles(client: IAMClient, PathPrefix: string): Promise<IamEntity[]> {
  const found: IamEntity[] = []
  const listed = await allPages(
    paginateListInstanceProfiles({ client }, { PathPrefix, MaxItems: 1000 }),
    'InstanceProfiles',
  )
  for (const { InstanceProfileName: name = '', Path } of listed) {
    if (!isOurs(PathPrefix, Path, name)) continue
    const { Path: path, CreateDate, Tags, Roles } = (await findProfile(client, name))?.InstanceProfile ?? {}
    const rest = { name, role: Roles?.[0]?.RoleName, tags: tagsOf(Tags) }
    if (path && CreateDate)
      found.push({ kind: 'instance profile', path, createdAt: CreateDate.getTime(), ...rest })
  }
  return found
}
