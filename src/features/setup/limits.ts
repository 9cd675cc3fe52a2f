import { nodePolicy } from '../../decisions/permissions/node-policy.ts'
import { elbv2, type IamCondition } from '../../decisions/permissions/permission.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { names, OWN_PATH } from '../../decisions/state/names.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { NODE_PATH } from './company-rules.ts'
import { commonPermissions } from './grants.ts'

/** A statement that denies. */
export const deny = (Sid: string, Action: string | readonly string[], rest: object) => ({
  Sid,
  Effect: 'Deny',
  Action,
  ...rest,
})

/** A role is only created or changed if it has one of these boundaries. No policy allows more of IAM, but one that a user adds might. */
export const withinBoundaries = (boundaries: readonly object[]): object[] => [
  deny(
    'RolesNeedTheBoundary',
    ['iam:CreateRole', 'iam:PutRolePolicy', 'iam:AttachRolePolicy', 'iam:PutRolePermissionsBoundary'],
    { Resource: '*', Condition: { StringNotEquals: { 'iam:PermissionsBoundary': boundaries } } },
  ),
  deny('BoundariesStay', 'iam:DeleteRolePermissionsBoundary', { Resource: '*' }),
]

const PREFIX = 'rke2-action:'
const LETTERS = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']

/** Patterns for our tag keys with a capital letter: one for each position of the first capital in the prefix, and one for each capital after the prefix. */
const OTHER_SPELLINGS = [
  ...[...PREFIX.matchAll(/[a-z]/g)].map(
    ({ 0: letter, index }) =>
      `${PREFIX.slice(0, index)}${letter.toUpperCase()}${PREFIX.slice(index + 1).replace(/[a-z]/g, '?')}*`,
  ),
  ...LETTERS.map((letter) => `${PREFIX}*${letter}*`),
]

/** IAM ignores the case of the tag key in a condition, but EC2 and the sweep don't. A request without aws:TagKeys meets neither statement. */
export const inOurSpelling = (actions: string | readonly string[] = '*'): object[] => [
  deny('OtherSpellings', actions, {
    Resource: '*',
    Condition: { 'ForAnyValue:StringLike': { 'aws:TagKeys': OTHER_SPELLINGS } },
  }),
  // Covers letters beyond ASCII that IAM might take for ours.
  deny('ClusterTagAsWeSpellIt', actions, {
    Resource: '*',
    Condition: {
      Null: { [`aws:RequestTag/${tagKeys.cluster}`]: 'false', 'aws:TagKeys': 'false' },
      'ForAllValues:StringNotEquals': { 'aws:TagKeys': [tagKeys.cluster] },
    },
  }),
]

const OWN = `${PULL_REQUEST_PREFIX}*`

/** With this tag, pull requests may launch machines from a private image. */
const SHARED_IMAGE = 'rke2-action:pull-requests'

const parameter = (name: string) => `arn:*:ssm:*:*:parameter${name}`

const OWN_NAMES = [
  ...[names.parameters(OWN), names.settings(OWN), names.leases(OWN)].map(parameter),
  ...['role', 'instance-profile'].flatMap((type) =>
    ['/', NODE_PATH].map((path) => `arn:*:iam::*:${type}${path}rke2-${OWN}`),
  ),
  ...['loadbalancer/net', 'targetgroup'].map((type) => `arn:*:${elbv2}:*:*:${type}/${OWN}`),
  `arn:*:s3:::rke2-${OWN}`,
]

const READABLE = [parameter(`${OWN_PATH}saved.${OWN}`), 'arn:*:ssm:*::parameter/aws/service/*']

// `list`, and the hint after a wrong name, read the tags of all clusters.
const READ_TAGS = 'ssm:ListTagsForResource'

/** The actions that the table limits by a name, and those that take a name which another cluster may need. */
function actionsOnNames(): string[] {
  const actionsOn = (isResource: (resource: string) => boolean) =>
    commonPermissions.filter(({ resource }) => isResource(resource)).map(({ action }) => action)
  const elsewhere = [...actionsOn((resource) => resource === '*'), 'ssm:GetParameter', READ_TAGS]
  const named = actionsOn((resource) => resource.includes('rke2'))
  return [
    ...new Set(named.filter((action) => !elsewhere.includes(action))),
    ...[`${elbv2}:CreateLoadBalancer`, `${elbv2}:CreateTargetGroup`],
  ]
}

const ofOtherCluster = (key: string) => ({
  Resource: '*',
  Condition: { Null: { [key]: 'false' }, StringNotLike: { [key]: OWN } },
})

/** Denies the role for pull requests whatever reaches beyond clusters with its prefix. */
export const withinPrefix = (): object[] => [
  {
    Sid: 'OtherClusters',
    Effect: 'Deny',
    NotAction: READ_TAGS,
    ...ofOtherCluster(`aws:ResourceTag/${tagKeys.cluster}`),
  },
  deny('TagsOfOtherClusters', '*', ofOtherCluster(`aws:RequestTag/${tagKeys.cluster}`)),
  deny('OtherNames', actionsOnNames(), { NotResource: OWN_NAMES }),
  // Below a further path, any name would match the patterns above.
  deny('OtherPaths', ['iam:CreateRole', 'iam:CreateInstanceProfile'], {
    Resource: ['role', 'instance-profile'].map((type) => `arn:*:iam::*:${type}${NODE_PATH}*/*`),
  }),
  deny('OtherParameters', 'ssm:GetParameter', { NotResource: [...OWN_NAMES.slice(0, 3), ...READABLE] }),
  // A machine can read the disk of its image.
  deny('PrivateImages', 'ec2:RunInstances', {
    Resource: 'arn:*:ec2:*::image/*',
    Condition: {
      Bool: { 'ec2:Public': 'false' },
      Null: { [`aws:ResourceTag/${tagKeys.baseImage}`]: 'true', [`aws:ResourceTag/${SHARED_IMAGE}`]: 'true' },
      StringNotLike: { [`aws:ResourceTag/${tagKeys.saved}`]: OWN },
    },
  }),
  // IAM can't limit these actions to a cluster, and a pull request works without them. An endpoint could redirect the traffic of a shared VPC.
  deny(
    'WholeAccount',
    [
      'ssm:CancelCommand',
      'ssm:DeleteActivation',
      'ec2:CreateVpcEndpoint',
      'route53:AssociateVPCWithHostedZone',
    ],
    { Resource: '*' },
  ),
]

// The denials list only these actions. With all actions, the simulator would report every denial by the boundary as unclear.
const SET_TAGS = ['ec2:CreateVolume', 'ec2:CreateTags', 'ssm:PutParameter', 'ssm:AddTagsToResource']

interface LimitScope {
  /** A pattern of cluster names. */
  readonly clusters: string
  readonly account: string
  /** A pattern of the buckets for backups; without it nodes reach none. */
  readonly bucket?: string
  /** A pattern of the parameters that `tailscale-key` may name. */
  readonly tailscaleKey?: string
  /** More statements that deny. */
  readonly limits?: readonly object[]
}

/**
 * A permissions boundary: the policy of a server, which includes that of an agent, with patterns in the place of names. It lacks what
 * `cloud-provider: aws` needs, because that depends on a tag key with the cluster's name, where IAM supports no wildcard.
 */
export function boundaryPolicy({ clusters, account, bucket, tailscaleKey, limits = [] }: LimitScope) {
  const policy = nodePolicy(
    { cluster: clusters, region: '*', account, partition: '*' },
    {
      storage: 'ebs',
      rke2Config: { 'image-credential-provider-config': 'any', ...(bucket && { 'etcd-s3-bucket': bucket }) },
      kmsKey: '*',
      tailscaleKey,
    },
  )
  const { Statement } = JSON.parse(policy) as { Statement: { Condition?: IamCondition }[] }
  return {
    Version: '2012-10-17',
    Statement: [
      ...Statement.map((one) => (one.Condition ? { ...one, Condition: withPatterns(one.Condition) } : one)),
      ...inOurSpelling(SET_TAGS),
      ...limits,
    ],
  }
}

/** StringEquals would take the * of a pattern literally. */
function withPatterns({ StringEquals, ...rest }: IamCondition): IamCondition {
  return StringEquals ? { ...rest, StringLike: { ...rest['StringLike'], ...StringEquals } } : rest
}
