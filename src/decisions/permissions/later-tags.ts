import { tagKeys } from '../state/tags.ts'
import {
  ANY_OF_ELB,
  anywhere,
  BALANCER,
  deploy,
  ec2,
  elbv2,
  type IamCondition,
  KEEP,
  MARK,
  OURS,
  OWN_PROFILE,
  OWN_ROLE,
  on,
  PARAMETER,
  type Permission,
  sweep,
  TARGET_GROUP,
  tagsOnly,
} from './permission.ts'

const MARK_REASON = 'mark clusters without an expiry'
export const sweepTags: readonly Permission[] = [
  ...on('ec2:*:*:*/*', sweep, MARK_REASON, ['ec2:CreateTags'], MARK),
  ...[BALANCER, TARGET_GROUP].flatMap((one) => on(one, sweep, MARK_REASON, [`${elbv2}:AddTags`], MARK)),
  ...on(OWN_ROLE, sweep, MARK_REASON, ['iam:TagRole'], MARK),
  ...on(OWN_PROFILE, sweep, MARK_REASON, ['iam:TagInstanceProfile'], MARK),
  ...on(PARAMETER, sweep, MARK_REASON, ['ssm:AddTagsToResource']),
]

const EXPIRY_REASON = 'update a cluster’s expiry and size'
export const holdTags: readonly Permission[] = [
  ...on('ec2:*:*:*/*', deploy, EXPIRY_REASON, ['ec2:CreateTags'], KEEP),
  ...on(ANY_OF_ELB, deploy, EXPIRY_REASON, [`${elbv2}:AddTags`], KEEP),
  ...on(OWN_ROLE, deploy, EXPIRY_REASON, ['iam:TagRole'], KEEP),
  ...on(OWN_PROFILE, deploy, EXPIRY_REASON, ['iam:TagInstanceProfile'], KEEP),
]

/** Any keys but those by which we and Kubernetes recognize a cluster's resources. A request without keys would remove all tags in EC2. */
const OF_THE_USER: IamCondition = {
  Null: { ...OURS['Null'], 'aws:TagKeys': 'false' },
  'ForAllValues:StringNotLike': { 'aws:TagKeys': ['rke2-action:*', 'kubernetes.io/cluster/*', 'Name'] },
}

const retag = (resource: string, ...actions: string[]) =>
  on(resource, ['tags'], 'change the tags of a running cluster', actions, OF_THE_USER)

const RULE = ec2('security-group-rule')
const NEW_RULES = ['AuthorizeSecurityGroupIngress', 'AuthorizeSecurityGroupEgress']
const RULES_REASON = 'create the rules of security groups with your tags'

export const userTagChanges: readonly Permission[] = [
  // AWS checks this in addition to the permission on the rules' group.
  ...on(
    RULE,
    ['tags'],
    RULES_REASON,
    NEW_RULES.map((action) => `ec2:${action}`),
    {
      Null: { [`aws:RequestTag/${tagKeys.cluster}`]: 'false' },
    },
  ),
  ...on(RULE, ['tags'], RULES_REASON, ['ec2:CreateTags'], tagsOnly('ec2', ...NEW_RULES)),
  ...anywhere(['tags'], 'find the rules of security groups', 'ec2:DescribeTags'),
  ...retag('ec2:*:*:*/*', 'ec2:CreateTags', 'ec2:DeleteTags'),
  ...retag(ANY_OF_ELB, `${elbv2}:AddTags`, `${elbv2}:RemoveTags`),
  ...retag(OWN_ROLE, 'iam:TagRole', 'iam:UntagRole'),
  ...retag(OWN_PROFILE, 'iam:TagInstanceProfile', 'iam:UntagInstanceProfile'),
  ...retag(PARAMETER, 'ssm:RemoveTagsFromResource'),
  ...retag('ssm:*:*:managed-instance/*', 'ssm:AddTagsToResource', 'ssm:RemoveTagsFromResource'),
]

const HELD =
  'read the shutdown timers of the clusters that stay, even in a dry run, and postpone them for hold-until'
export const holds: readonly Permission[] = [
  ...on('ssm:*::document/AWS-RunShellScript', sweep, HELD, ['ssm:SendCommand']),
  ...on(ec2('instance'), sweep, HELD, ['ssm:SendCommand'], OURS),
  ...anywhere(sweep, 'read the result', 'ssm:ListCommandInvocations'),
  ...anywhere(['deploy', 'sweep'], 'find hold-until tags on listeners', `${elbv2}:DescribeListeners`),
]
