import {
  DeleteInstanceProfileCommand,
  DeleteRoleCommand,
  DeleteRolePolicyCommand,
  type IAMClient,
  RemoveRoleFromInstanceProfileCommand,
  TagInstanceProfileCommand,
  TagRoleCommand,
} from '@aws-sdk/client-iam'
import { type Tags, tagKeys } from '../cluster/state/tags.ts'
import { ignoreErrors, isDeleted } from './errors.ts'
import { NODE_POLICY } from './instance-profile.ts'
import { findRoleAndProfile, type RoleAndProfile } from './roles.ts'
import { tagList } from './tag-list.ts'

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
 * @returns whether both are deleted. If not, IAM still sees the role in the profile, or something else is attached
 */
export async function deleteOwnInstanceProfile(
  iam: IAMClient,
  name: string,
  cluster: string,
): Promise<boolean> {
  const found = await findRoleAndProfile(iam, name)
  // IAM may not show a new one yet, so only one that it shows with other tags is spared.
  const isOwn = (tags: Tags | undefined) => !tags || tags[tagKeys.cluster] === cluster
  const [role, profile] = [isOwn(found.role), isOwn(found.profile)]
  if (!role && !profile) return true
  const profileName = { InstanceProfileName: name }
  await ignoreErrors(
    NOT_FOUND,
    iam.send(new RemoveRoleFromInstanceProfileCommand({ ...profileName, RoleName: name })),
  )
  const profileDeleted =
    !profile || (await tryDelete(iam.send(new DeleteInstanceProfileCommand(profileName))))
  if (!role) return profileDeleted
  await ignoreErrors(
    NOT_FOUND,
    iam.send(new DeleteRolePolicyCommand({ RoleName: name, PolicyName: NODE_POLICY })),
  )
  return (await tryDelete(iam.send(new DeleteRoleCommand({ RoleName: name })))) && profileDeleted
}

const NO_SUCH = 'NoSuchEntity'
const NOT_FOUND = [NO_SUCH]

const tryDelete = (deletion: Promise<unknown>) =>
  isDeleted(deletion, { notFound: NO_SUCH, inUse: ['DeleteConflict'] })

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
