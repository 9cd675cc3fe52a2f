import {
  type IAMClient,
  type Tag,
  TagInstanceProfileCommand,
  TagRoleCommand,
  UntagInstanceProfileCommand,
  UntagRoleCommand,
} from '@aws-sdk/client-iam'
import { type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { deleteProfile, deleteRole, removeFromProfile } from './delete-roles.ts'
import { ignoreErrors } from './errors.ts'
import { otherRoleError } from './role-attachments.ts'
import { findProfile, findRole, findRoleAndProfile, type RoleAndProfile } from './roles.ts'
import { tagList, tagsOf } from './tag-list.ts'

/**
 * The role and the instance profile with this name, if they belong to the cluster. Both are tagged when they are created, so one without the
 * cluster's tag belongs to someone else.
 */
export async function ownInstanceProfile(
  iam: IAMClient,
  name: string,
  cluster: string,
): Promise<RoleAndProfile> {
  const { role, profile } = await findRoleAndProfile(iam, name)
  const own = (tags: Tags | undefined) => (tags?.[tagKeys.cluster] === cluster ? tags : undefined)
  return { role: own(role), profile: own(profile) }
}

/**
 * Deletes the cluster's role and instance profile, in the order that IAM requires. Succeeds if they no longer exist.
 * @param force also delete inline policies that we did not write
 * @returns whether both are deleted. If not, IAM still sees the role in the profile, or doesn't show what is attached
 * @throws AttachedError for what others have attached
 */
export async function deleteOwnInstanceProfile(
  iam: IAMClient,
  name: string,
  cluster: string,
  force = false,
): Promise<boolean> {
  const [foundRole, foundProfile] = await Promise.all([findRole(iam, name), findProfile(iam, name)])
  // IAM may not show a new role or profile yet, so a role or profile is spared only if IAM shows it with other tags.
  const isOwn = (found: { Tags?: Tag[] | undefined } | undefined) =>
    !found || tagsOf(found.Tags)[tagKeys.cluster] === cluster
  const [role, profile] = [isOwn(foundRole?.Role), isOwn(foundProfile?.InstanceProfile)]
  if (!role && !profile) return true
  const inProfile = (profile && foundProfile?.InstanceProfile?.Roles?.[0]?.RoleName) || name
  await removeFromProfile(iam, name, force ? inProfile : name)
  const profileDeleted = !profile || (await deleteProfile(iam, name))
  const roleDeleted = !role || (await deleteRole(iam, name, force))
  if (!profileDeleted && !force && inProfile !== name) throw otherRoleError(name, inProfile)
  return roleDeleted && profileDeleted
}

const NOT_FOUND = ['NoSuchEntity']

/** Tags the cluster's role and instance profile. */
export async function tagOwnInstanceProfile(
  iam: IAMClient,
  name: string,
  { cluster, tags }: { cluster: string; tags: Tags },
): Promise<void> {
  const Tags = tagList(tags)
  const { role, profile } = await ownInstanceProfile(iam, name, cluster)
  await Promise.all([
    role && ignoreErrors(NOT_FOUND, iam.send(new TagRoleCommand({ RoleName: name, Tags }))),
    profile &&
      ignoreErrors(NOT_FOUND, iam.send(new TagInstanceProfileCommand({ InstanceProfileName: name, Tags }))),
  ])
}

export async function untagOwnInstanceProfile(
  iam: IAMClient,
  name: string,
  { cluster, keys }: { cluster: string; keys: readonly string[] },
): Promise<void> {
  const TagKeys = [...keys]
  const { role, profile } = await ownInstanceProfile(iam, name, cluster)
  await Promise.all([
    role && ignoreErrors(NOT_FOUND, iam.send(new UntagRoleCommand({ RoleName: name, TagKeys }))),
    profile &&
      ignoreErrors(
        NOT_FOUND,
        iam.send(new UntagInstanceProfileCommand({ InstanceProfileName: name, TagKeys })),
      ),
  ])
}
