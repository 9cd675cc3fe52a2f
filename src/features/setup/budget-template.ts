import { setupTags } from '../../decisions/permissions/repository.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { nodeBoundary } from './company-rules.ts'
import { isSet, onlyIf, ref } from './intrinsics.ts'
import { deny } from './limits.ts'

const listOf = (item: string) => `${item}(,${item})*`

/** The parameters of the stack that limit what a pull request can spend and reach. */
export const BUDGET_PARAMETERS = {
  PullRequestRegions: {
    Type: 'String',
    Default: '',
    AllowedPattern: `(${listOf('[a-z0-9*-]+')})?`,
    Description:
      'Regions for pull requests, separated by commas, or * for all. Empty: the region of this stack.',
  },
  PullRequestInstanceTypes: {
    Type: 'String',
    // At most 2 vCPUs, and no GPU.
    Default: 't*.small,t*.medium,t*.large,c*.large,m*.large',
    AllowedPattern: listOf('[a-z0-9.*-]+'),
    // The maximum length of a tag's value.
    MaxLength: 256,
    Description: 'Instance types for pull requests, separated by commas. A * stands for any text.',
  },
  PullRequestVolumeSize: {
    Type: 'Number',
    Default: 100,
    MinValue: 20,
    Description: 'The largest disk for pull requests, in GiB.',
  },
  PullRequestVolumeIops: {
    Type: 'Number',
    // The baseline of every gp3 volume.
    Default: 3000,
    MinValue: 3000,
    Description: 'The most IOPS of a disk for pull requests.',
  },
  PullRequestAnyVolume: {
    Type: 'String',
    Default: 'false',
    AllowedValues: ['false', 'true'],
    Description:
      'Whether pull requests may resize disks, which IAM cannot limit, and use others than gp3 with 125 MiB/s.',
  },
  PullRequestPublicBalancer: {
    Type: 'String',
    Default: 'false',
    AllowedValues: ['false', 'true'],
    Description: 'Whether pull requests may create internet-facing load balancers.',
  },
  PullRequestBalancerSubnets: {
    Type: 'String',
    Default: '',
    AllowedPattern: `(${listOf('subnet-[0-9a-f]+')})?`,
    // The maximum length of a tag's value.
    MaxLength: 256,
    Description: 'The only subnets for load balancers of pull requests, separated by commas. Empty: any.',
  },
  PullRequestVpc: {
    Type: 'String',
    Default: '',
    AllowedPattern: '(vpc-[0-9a-f]+)?',
    Description: 'The only VPC for machines of pull requests, besides those that they create. Empty: any.',
  },
  PullRequestEcr: {
    Type: 'String',
    Default: 'false',
    AllowedValues: ['false', 'true'],
    Description: 'Whether machines of pull requests may pull every image in ECR.',
  },
  PullRequestHours: {
    Type: 'Number',
    Default: 24,
    MinValue: 0,
    Description:
      'After this many hours, the sweep deletes the cluster of a pull request, even a protected one. 0: never.',
  },
} as const

export type BudgetParameter = keyof typeof BUDGET_PARAMETERS

const isOff = (Ref: BudgetParameter) => ({ 'Fn::Equals': [{ Ref }, 'false'] })

export const BUDGET_CONDITIONS = {
  HasRegions: isSet('PullRequestRegions'),
  HasVpc: isSet('PullRequestVpc'),
  HasBalancerSubnets: isSet('PullRequestBalancerSubnets'),
  HasNoEcr: isOff('PullRequestEcr'),
  HasPlainVolumes: isOff('PullRequestAnyVolume'),
  HasNoPublicBalancer: isOff('PullRequestPublicBalancer'),
}

const split = (delimiter: string, text: unknown) => ({ 'Fn::Split': [delimiter, text] })
const replace = (text: unknown, from: string, to: string) => ({ 'Fn::Join': [to, split(from, text)] })

const OUTSIDE_REGIONS = {
  StringNotLike: {
    'aws:RequestedRegion': {
      'Fn::If': ['HasRegions', split(',', ref('PullRequestRegions')), [{ Ref: 'AWS::Region' }]],
    },
  },
}

const ec2 = (type: string) => `arn:*:ec2:*:*:${type}/*`

/** A condition that matches other values of a key. It was never tried on AWS, so it does not deny a request that lacks the key. */
const otherThan = (key: string, patterns: unknown, operator = 'StringNotLike') => ({
  Null: { [key]: 'false' },
  [operator]: { [key]: patterns },
})

/** The boundary is close to IAM's limit of 6,144 characters. */
const volumesOf = (action: string) => (action === 'ec2:CreateVolume' ? '*' : ec2('volume'))

const largeVolumes = (action: string) =>
  ['VolumeSize', 'VolumeIops'].map((key) =>
    deny(key, action, {
      Resource: volumesOf(action),
      Condition: { NumericGreaterThan: { [`ec2:${key}`]: ref(`PullRequest${key}`) } },
    }),
  )

const otherVolumes = (action: string) =>
  Object.entries({
    VolumeType: otherThan('ec2:VolumeType', 'gp3'),
    // The baseline of every gp3 volume.
    VolumeThroughput: { NumericGreaterThan: { 'ec2:VolumeThroughput': '125' } },
  }).map(([Sid, Condition]) =>
    onlyIf('HasPlainVolumes', deny(Sid, action, { Resource: volumesOf(action), Condition })),
  )

/** A network with a cluster's tag is a pull request's own, because the role reaches no other cluster. */
function otherVpc(
  Sid: string,
  action: string,
  type: string,
  { Null, ...rest }: ReturnType<typeof otherThan>,
) {
  const Condition = { Null: { ...Null, [`aws:ResourceTag/${tagKeys.cluster}`]: 'true' }, ...rest }
  return onlyIf('HasVpc', deny(Sid, action, { Resource: ec2(type), Condition }))
}

/** Denies the role for pull requests whatever exceeds the budget. */
export const withinBudget = (): object[] => [
  {
    Sid: 'OtherRegions',
    Effect: 'Deny',
    // These services have their endpoints in other regions.
    NotAction: ['iam:*', 'sts:*', 'pricing:*'],
    Resource: '*',
    Condition: OUTSIDE_REGIONS,
  },
  deny('InstanceTypes', 'ec2:RunInstances', {
    Resource: ec2('instance'),
    Condition: otherThan('ec2:InstanceType', split(',', ref('PullRequestInstanceTypes'))),
  }),
  // A VPC can make all its machines dedicated. No machine starts in one without a security group.
  deny('DedicatedHardware', ['ec2:RunInstances', 'ec2:CreateSecurityGroup'], {
    Resource: [ec2('instance'), ec2('vpc')],
    Condition: { StringEquals: { 'ec2:Tenancy': ['dedicated', 'host'] } },
  }),
  ...largeVolumes('ec2:RunInstances'),
  ...otherVolumes('ec2:RunInstances'),
  onlyIf(
    'HasNoPublicBalancer',
    deny('PublicBalancers', 'elasticloadbalancing:CreateLoadBalancer', {
      Resource: '*',
      Condition: otherThan('elasticloadbalancing:Scheme', 'internal'),
    }),
  ),
  // IAM sees neither the VPC of a load balancer nor the tags of its subnets, only their IDs.
  onlyIf(
    'HasBalancerSubnets',
    deny('BalancerSubnets', 'elasticloadbalancing:CreateLoadBalancer', {
      Resource: '*',
      Condition: {
        'ForAnyValue:StringNotEquals': {
          'elasticloadbalancing:Subnet': split(',', ref('PullRequestBalancerSubnets')),
        },
      },
    }),
  ),
  otherVpc(
    'SubnetsOfOtherVpcs',
    'ec2:RunInstances',
    'subnet',
    otherThan('ec2:Vpc', `arn:*:ec2:*:*:vpc/${ref('PullRequestVpc')}`, 'ArnNotLike'),
  ),
  otherVpc('OtherVpcs', 'ec2:CreateSecurityGroup', 'vpc', otherThan('ec2:VpcID', ref('PullRequestVpc'))),
]

/** The budget for the roles that a pull request creates. Their SSM agent may talk to any region, which costs nothing. */
export const boundaryBudget = (): object[] => [
  deny('OtherRegions', ['ec2:CreateVolume', 'ssm:PutParameter'], {
    Resource: '*',
    Condition: OUTSIDE_REGIONS,
  }),
  ...largeVolumes('ec2:CreateVolume'),
  ...otherVolumes('ec2:CreateVolume'),
  // For this action, ec2:VolumeSize has the size before the change.
  onlyIf('HasPlainVolumes', deny('Resize', 'ec2:ModifyVolume', { Resource: '*' })),
  onlyIf('HasNoEcr', deny('Ecr', 'ecr:*', { Resource: '*' })),
]

const HOURS = { Key: setupTags.hours, Value: ref('PullRequestHours') }

/** Tags of the role for pull requests, by which a run refuses early what IAM would refuse halfway. */
export const BUDGET_TAGS = [
  HOURS,
  // A tag can contain neither a comma nor a *.
  {
    Key: setupTags.instanceTypes,
    Value: replace(replace(ref('PullRequestInstanceTypes'), ',', ' '), '*', '+'),
  },
  { Key: setupTags.volumeSize, Value: ref('PullRequestVolumeSize') },
  { Key: setupTags.vpc, Value: { 'Fn::If': ['HasVpc', ref('PullRequestVpc'), 'any'] } },
  { Key: setupTags.ecr, Value: ref('PullRequestEcr') },
  { Key: setupTags.publicBalancer, Value: ref('PullRequestPublicBalancer') },
  {
    Key: setupTags.balancerSubnets,
    Value: { 'Fn::If': ['HasBalancerSubnets', replace(ref('PullRequestBalancerSubnets'), ',', ' '), 'any'] },
  },
]

/** Tags of the main role, which tell its sweep when to delete the clusters of pull requests, and how to recognize them. */
export const AGE_LIMIT_TAGS = [
  HOURS,
  { Key: setupTags.pullRequestBoundary, Value: nodeBoundary('PullRequestBoundary') },
]
