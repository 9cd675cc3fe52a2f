import { settingOf } from '../../runtime/next-step.ts'

/** What has denied a call. `missing` means that no policy of the caller allows it. */
export type DenialKind = 'organization' | 'boundary' | 'session' | 'endpoint' | 'explicit' | 'missing'

// The phrases are those of "Troubleshoot access denied error messages" in the IAM user guide.
const KINDS: readonly (readonly [DenialKind, RegExp])[] = [
  ['organization', /(service|resource) control policy/],
  ['boundary', /permissions boundary/],
  ['session', /session policy/],
  ['endpoint', /VPC endpoint policy/],
  ['explicit', /explicit deny/],
]

export const denialKind = (message: string): DenialKind =>
  KINDS.find(([, phrase]) => phrase.test(message))?.[0] ?? 'missing'

/** What an account's rules usually require of a call, and how to meet it. AWS doesn't tell which condition has failed. */
function usualRequirements(action: string): string {
  if (/^iam:(Create|Put|Attach|PassRole|AddRole)/.test(action))
    return `If it requires a boundary, a path or tags for roles, set ${settingOf('permissions-boundary', 'ARN')}, ${settingOf('iam-path', 'PATH')} or ${settingOf('tags', 'KEY=VALUE')}.`
  if (/:(Create|Run|PutParameter|AddTags)/.test(action))
    return `If it requires tags, set ${settingOf('tags', 'KEY=VALUE')}. It may also limit regions, instance types or images.`
  return 'It may limit regions, so check aws-region.'
}

/** What to do about a denial that no additional policy of rke2-action can lift. */
export function denialHint(kind: Exclude<DenialKind, 'missing'>, action = 'this call'): string {
  const usual = usualRequirements(action)
  return {
    organization: `A policy of your AWS organization denies ${action}, and no permission in this account can override it. ${usual} Otherwise ask the organization’s administrators.`,
    boundary: `The permissions boundary of this run’s role denies ${action}, so adding a policy to the role won’t help. ${usual} Otherwise ask the boundary’s owner to allow it.`,
    session: `The session policy of this run’s credentials denies ${action}. Allow it in the step that assumes the role.`,
    endpoint: `The policy of the VPC endpoint through which this machine reaches AWS denies ${action}. Allow it there.`,
    explicit: `A policy denies ${action} explicitly, so adding another one won’t help. ${usual} Otherwise change that policy.`,
  }[kind]
}
