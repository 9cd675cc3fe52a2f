import { OWN_PATH } from '../state/names.ts'
import { tagKeys } from '../state/tags.ts'

/**
 * The roles that workflows assume. Each has its own policy. `network`, `backup`, `save`, `images`, `protect`, `restrict` and `tags` are additions to `deploy`, `bake` to `deploy` and `teardown`, and
 * `kubernetes`, for one cluster, to `teardown` or `sweep`. `access` is for jobs that use a cluster. `kms` is an addition to each role that reads or writes secrets,
 * or starts machines in an account with its own default key for EBS.
 */
export const POLICY_ROLES = [
  'deploy',
  'network',
  'backup',
  'access',
  'verify',
  'teardown',
  'sweep',
  'kubernetes',
  'own-machines',
  'bake',
  'save',
  'images',
  'protect',
  'restrict',
  'tags',
  'kms',
] as const
export type PolicyRole = (typeof POLICY_ROLES)[number]

/** Operator → key → values, as in a policy's `Condition`. */
export type IamCondition = Readonly<Record<string, Readonly<Record<string, string | readonly string[]>>>>

/** One IAM action on one kind of resource. */
export interface Permission {
  /** As in a policy: `ec2:RunInstances`. */
  readonly action: string
  readonly roles: readonly PolicyRole[]
  /** Without `arn:<partition>:`, or `*` if the action does not support resources. */
  readonly resource: string
  /** With the resource `*`: the resources that are left out, also without `arn:<partition>:`. */
  readonly except?: readonly string[]
  readonly condition?: IamCondition
  readonly why: string
}

/** Where a cluster is. */
export interface ArnScope {
  readonly cluster: string
  readonly region: string
  readonly account: string
  readonly partition: string
}

/** A statement of a policy. */
export const allow = (
  Action: string | readonly string[],
  Resource: string | readonly string[],
  Condition?: object,
) => ({ Effect: 'Allow', Action, Resource, ...(Condition ? { Condition } : {}) })

export const all = ['deploy', 'verify', 'teardown', 'sweep'] as const
export const deploy = ['deploy'] as const
// A deployment ends with a verification, so it also needs those permissions.
export const verify = ['deploy', 'verify'] as const
export const remove = ['teardown', 'sweep'] as const
export const keepAndRemove = ['deploy', 'teardown', 'sweep'] as const
export const sweep = ['sweep'] as const
export const network = ['network'] as const

/** Limits an action to resources with our tag. */
export const OURS: IamCondition = { Null: { [`aws:ResourceTag/${tagKeys.cluster}`]: 'false' } }
/** Resources can only be created with our tag and an expiry. */
export const TAGGED: IamCondition = {
  Null: { [`aws:RequestTag/${tagKeys.cluster}`]: 'false', [`aws:RequestTag/${tagKeys.expiresAt}`]: 'false' },
}
export const OURS_TAGGED: IamCondition = { Null: { ...OURS['Null'], ...TAGGED['Null'] } }
export const tagsOnly = (service: string, ...actions: string[]): IamCondition => ({
  StringEquals: { [`${service}:CreateAction`]: actions },
})
/** Sets or deletes one tag. ForAllValues is also met by a request without keys, for which EC2 deletes all tags. */
export const onlyTag = (key: string): IamCondition => ({
  Null: { ...OURS['Null'], 'aws:TagKeys': 'false' },
  'ForAllValues:StringEquals': { 'aws:TagKeys': [key] },
})
export const OWN_TAG_KEYS = onlyTag(tagKeys.drill)
const { expiresAt, heldBy, cancelledAt, leaving, servers, agents } = tagKeys
/** What a later run changes: until when the cluster stays, and its size. */
export const KEEP: IamCondition = {
  ...OURS,
  'ForAllValues:StringEquals': { 'aws:TagKeys': [expiresAt, heldBy, cancelledAt, leaving, servers, agents] },
}
export const MARK: IamCondition = {
  ...OURS,
  'ForAllValues:StringEquals': { 'aws:TagKeys': [tagKeys.markedAt] },
}
// ec2.amazonaws.com.cn is EC2's service name in China.
export const TO_EC2: IamCondition = {
  StringEquals: { 'iam:PassedToService': ['ec2.amazonaws.com', 'ec2.amazonaws.com.cn'] },
}

export const ec2 = (type: string) => `ec2:*:*:${type}/*`
export const elbv2 = 'elasticloadbalancing'
const elb = (type: string) => `elasticloadbalancing:*:*:${type}/*`
export const BALANCER = elb('loadbalancer/net')
export const ANY_BALANCER = elb('loadbalancer')
export const ANY_OF_ELB = `${elbv2}:*:*:*`
export const TARGET_GROUP = elb('targetgroup')
export const PARAMETER = `ssm:*:*:parameter${OWN_PATH}*`
export const LEASE = `ssm:*:*:parameter${OWN_PATH}lease.*`
export const OWN_ROLE = `iam::*:role${OWN_PATH}rke2-*`
export const OWN_PROFILE = `iam::*:instance-profile${OWN_PATH}rke2-*`
// If a role does not exist, IAM checks its ARN without the path. Reads need this pattern, which also matches roles below our path.
export const NAMED_ROLE = 'iam::*:role/rke2-*'
export const NAMED_PROFILE = 'iam::*:instance-profile/rke2-*'

export const anywhere = (roles: Permission['roles'], why: string, ...actions: string[]): Permission[] =>
  actions.map((action) => ({ action, roles, resource: '*', why }))

export const on = (
  resource: string,
  roles: Permission['roles'],
  why: string,
  actions: readonly string[],
  condition?: IamCondition,
): Permission[] =>
  actions.map((action) => ({ action, roles, resource, why, ...(condition && { condition }) }))
