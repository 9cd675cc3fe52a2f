import {
  DeleteInstanceProfileCommand,
  DeleteRoleCommand,
  DeleteRolePolicyCommand,
  type IAMClient,
  type InstanceProfile,
  paginateListInstanceProfilesForRole,
  paginateListRolePolicies,
  RemoveRoleFromInstanceProfileCommand,
} from '@aws-sdk/client-iam'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { systemClock } from '../../runtime/clock.ts'
import { messageOf } from '../../runtime/errors.ts'
import { awsCode, ignoreErrors, isDeleted } from './errors.ts'
import { NODE_POLICY } from './instance-profile.ts'
import { allPages } from './pages.ts'
import { attachedError, inlinePolicy, inProfile, managedPolicies } from './role-attachments.ts'
import { findProfile, findRole } from './roles.ts'

// IAM shows what was deleted for some seconds more.
const ATTEMPTS = 6
const PAUSE_MS = 2000

/**
 * Policies allow deletions only below our path, and IAM checks what does not exist by its name without a path. So a denial may mean that
 * the resource is already deleted.
 * @returns false if something else still uses it
 */
async function tryDelete(deletion: Promise<unknown>, find: () => Promise<unknown>): Promise<boolean> {
  try {
    return await isDeleted(deletion, { notFound: 'NoSuchEntity', inUse: ['DeleteConflict'] })
  } catch (error) {
    if (awsCode(error) !== 'AccessDenied') throw error
    for (let attempt = 1; await find(); attempt++) {
      if (attempt === ATTEMPTS) throw error
      await systemClock.sleep(PAUSE_MS)
    }
    return true
  }
}

/** Succeeds if the role is not in the instance profile, or one of them does not exist. */
export const removeFromProfile = (iam: IAMClient, InstanceProfileName: string, RoleName: string) =>
  tryDelete(iam.send(new RemoveRoleFromInstanceProfileCommand({ InstanceProfileName, RoleName })), () =>
    findProfile(iam, InstanceProfileName),
  )

/** @returns whether it is deleted; false while IAM sees a role in it */
export const deleteProfile = (iam: IAMClient, InstanceProfileName: string): Promise<boolean> =>
  tryDelete(iam.send(new DeleteInstanceProfileCommand({ InstanceProfileName })), () =>
    findProfile(iam, InstanceProfileName),
  )

/**
 * Deletes a role with our inline policy.
 * @param force also delete its other inline policies, and take it out of all instance profiles below our path
 * @returns whether it is deleted; false if IAM reports a conflict, but doesn't show anything of others that is attached
 * @throws AttachedError if it does
 */
export async function deleteRole(iam: IAMClient, RoleName: string, force: boolean): Promise<boolean> {
  const find = () => findRole(iam, RoleName)
  const deletePolicy = (PolicyName: string) =>
    tryDelete(iam.send(new DeleteRolePolicyCommand({ RoleName, PolicyName })), find)
  let conflict = ''
  const noteConflict = (error: unknown) => {
    conflict = messageOf(error)
    throw error
  }
  const attempt = () => tryDelete(iam.send(new DeleteRoleCommand({ RoleName })).catch(noteConflict), find)
  await deletePolicy(NODE_POLICY)
  if (await attempt()) return true
  const { policies, profiles } = await findAttached(iam, RoleName)
  const ownPath = (await find())?.Role?.Path ?? OWN_PATH
  const isBelowOurPath = ({ Path, InstanceProfileName }: InstanceProfile) =>
    Path?.startsWith(OWN_PATH) || `${Path}${InstanceProfileName}`.startsWith(`${ownPath}rke2-`)
  if (force) {
    for (const name of policies) await deletePolicy(name)
    for (const { InstanceProfileName = '' } of profiles.filter(isBelowOurPath))
      await removeFromProfile(iam, InstanceProfileName, RoleName)
    if (await attempt()) return true
  }
  // IAM may still list our own policy and profile.
  const inline = force ? [] : policies.filter((name) => name !== NODE_POLICY)
  const foreign = profiles.filter(
    (one) => one.InstanceProfileName !== RoleName && !(force && isBelowOurPath(one)),
  )
  // No policy of ours may list managed policies, and we attach none.
  const hasManaged = /detach all policies/.test(conflict)
  const attached = [
    ...inline.map((name) => inlinePolicy(RoleName, name)),
    ...foreign.map(({ InstanceProfileName = '' }) => inProfile(RoleName, InstanceProfileName)),
    ...(hasManaged ? [managedPolicies(RoleName)] : []),
  ]
  if (!attached.length) return false
  throw attachedError(`the role ${RoleName}`, attached, hasManaged || !foreign.every(isBelowOurPath))
}

/** The inline policies and instance profiles of a role; none without sweep.json, which alone allows these calls. */
async function findAttached(client: IAMClient, RoleName: string) {
  const codes = ['AccessDenied', 'NoSuchEntity']
  const [policies = [], profiles = []] = await Promise.all([
    ignoreErrors(codes, allPages(paginateListRolePolicies({ client }, { RoleName }), 'PolicyNames')),
    ignoreErrors(
      codes,
      allPages(paginateListInstanceProfilesForRole({ client }, { RoleName }), 'InstanceProfiles'),
    ),
  ])
  return { policies, profiles }
}
