import { type Tags, tagKeys } from '../decisions/state/tags.ts'
import { inheritTags } from '../decisions/state/user-tags.ts'
import type { Context } from './context.ts'
import { withOptionalTags } from './with-optional-tags.ts'

/**
 * Creates rules of a security group with the user's tags, if there are any. They then also get the cluster's name, without which our roles
 * couldn't change those tags later. They get no expiry, because they are deleted with their group.
 * @param groupTags the tags of the rules' group
 */
export function withRuleTags(
  context: Context,
  groupTags: Tags,
  create: (tags: Tags) => Promise<void>,
): Promise<void> {
  const ofUser = inheritTags(groupTags)
  const tags = Object.keys(ofUser).length ? { ...ofUser, [tagKeys.cluster]: context.spec.clusterName } : {}
  return withOptionalTags(context, { what: 'the rules of the security groups', tags }, create)
}
