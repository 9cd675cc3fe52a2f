import { type IAMClient, paginateListInstanceProfiles, paginateListRoles } from '@aws-sdk/client-iam'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { allPages } from '../../platform/aws/pages.ts'
import { findProfile, findRole } from '../../platform/aws/roles.ts'
import { tagsOf } from '../../platform/aws/tag-list.ts'
import type { IamEntity } from './stray-roles.ts'

const BELOW_OWN_PATH = { PathPrefix: OWN_PATH, MaxItems: 1000 }

/** The names of all roles below our path, in all regions. */
const listOwnRoles = async (client: IAMClient): Promise<string[]> =>
  (await allPages(paginateListRoles({ client }, BELOW_OWN_PATH), 'Roles')).flatMap(
    ({ RoleName }) => RoleName ?? [],
  )

/** All roles below our path. IAM's list has neither tags nor boundaries, so each is read by itself. */
export async function findOwnRoles(iam: IAMClient): Promise<IamEntity[]> {
  const found: IamEntity[] = []
  for (const name of await listOwnRoles(iam)) {
    const { Path: path, CreateDate, Tags, PermissionsBoundary } = (await findRole(iam, name))?.Role ?? {}
    const boundary = PermissionsBoundary?.PermissionsBoundaryArn
    if (path && CreateDate)
      found.push({ kind: 'role', name, path, boundary, tags: tagsOf(Tags), createdAt: CreateDate.getTime() })
  }
  return found
}

/** All instance profiles below our path. */
export async function findOwnProfiles(client: IAMClient): Promise<IamEntity[]> {
  const found: IamEntity[] = []
  const listed = await allPages(paginateListInstanceProfiles({ client }, BELOW_OWN_PATH), 'InstanceProfiles')
  for (const { InstanceProfileName: name = '' } of listed) {
    const { Path: path, CreateDate, Tags, Roles } = (await findProfile(client, name))?.InstanceProfile ?? {}
    const rest = { name, role: Roles?.[0]?.RoleName, tags: tagsOf(Tags) }
    if (path && CreateDate)
      found.push({ kind: 'instance profile', path, createdAt: CreateDate.getTime(), ...rest })
  }
  return found
}
