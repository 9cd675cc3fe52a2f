import { type Tags, tagKeys } from '../decisions/state/tags.ts'
import { inheritTags } from '../decisions/state/user-tags.ts'
import { awsCode } from '../platform/aws/errors.ts'
import { describeFailedCall, warnOfFallback } from '../platform/aws/fallback.ts'
import type { Context } from './context.ts'

/**
 * Creates rules of a security group with the user's tags, if there are any. They also get the cluster's name, without which our roles couldn't change those
 * tags later. They get no expiry, because they are deleted with their group. A role that may not tag rules creates them without tags.
 * @param groupTags the tags of the rules' group
 */
export async function withRuleTags(
  context: Context,
  groupTags: Tags,
  create: (tags?: Tags) => Promise<void>,
): Promise<void> {
  const ofUser = inheritTags(groupTags)
  if (!Object.keys(ofUser).length) return await create()
  try {
    await create({ ...ofUser, [tagKeys.cluster]: context.spec.clusterName })
  } catch (error) {
    if (awsCode(error) !== 'UnauthorizedOperation') throw error
    await create()
    warnOfFallback(
      context,
      'the rules of the security groups get no tags, until the role has the current policies/deploy.json',
      describeFailedCall(error),
    )
  }
}
