import { UserError } from '../../runtime/errors.ts'

/** A role or an instance profile can't be deleted because of something that somebody else has attached. */
export class AttachedError extends UserError {}

interface Attachment {
  readonly what: string
  /** The shell command that removes it. */
  readonly command: string
}

/** @param stopsSweep false if a sweep removes all of them itself */
export const attachedError = (entity: string, attached: readonly Attachment[], stopsSweep: boolean) =>
  new AttachedError(
    `${entity} can’t be deleted, because somebody else has added ${attached.map(({ what }) => what).join(', ')}`,
    {
      code: stopsSweep ? 'deletion-blocked' : 'role-in-use',
      hint: `If the owner doesn’t need that, remove it and try again:${commandsOf(attached)}`,
    },
  )

const commandsOf = (attached: readonly Attachment[]) =>
  attached.map(({ command }) => `\n  ${command}`).join('')

// IAM allows no character in these names that a shell would interpret.
export const inlinePolicy = (role: string, name: string): Attachment => ({
  what: `the inline policy ${name}`,
  command: `aws iam delete-role-policy --role-name ${role} --policy-name ${name}`,
})

export const inProfile = (role: string, profile: string): Attachment => ({
  what: `the role ${role} to the instance profile ${profile}`,
  command: `aws iam remove-role-from-instance-profile --role-name ${role} --instance-profile-name ${profile}`,
})

const forEach = (role: string, listing: string, query: string, command: string) =>
  `for one in $(aws iam ${listing} --role-name ${role} --query '${query}' --output text); do ${command}; done`

export const managedPolicies = (role: string): Attachment => ({
  what: 'a managed policy',
  command: forEach(
    role,
    'list-attached-role-policies',
    'AttachedPolicies[].PolicyArn',
    `aws iam detach-role-policy --role-name ${role} --policy-arn $one`,
  ),
})

/** The error for an instance profile of ours that has somebody else's role. */
export const otherRoleError = (profile: string, role: string): AttachedError =>
  attachedError(`the instance profile ${profile}`, [inProfile(role, profile)], false)

/** The error for roles that IAM keeps calling in use, although the caller can't see why. */
export function unknownAttachmentsError(roles: readonly string[]): AttachedError {
  const commands = roles.flatMap((role) => [
    forEach(role, 'list-role-policies', 'PolicyNames', inlinePolicy(role, '$one').command),
    managedPolicies(role).command,
    forEach(
      role,
      'list-instance-profiles-for-role',
      'InstanceProfiles[].InstanceProfileName',
      inProfile(role, '$one').command,
    ),
  ])
  return new AttachedError(
    `IAM says that ${roles.join(', ')} is in use, probably by a policy or an instance profile that somebody else attached`,
    {
      code: 'role-in-use',
      hint: `If the owner doesn’t need them, remove them and try again:\n  ${commands.join('\n  ')}`,
    },
  )
}
