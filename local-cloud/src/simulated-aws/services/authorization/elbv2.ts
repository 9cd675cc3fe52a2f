import type { CreateAccessPointInput } from '@aws-sdk/client-elastic-load-balancing'
import type {
  AddTagsInput,
  CreateListenerInput,
  CreateLoadBalancerInput,
  CreateTargetGroupInput,
  RemoveTagsInput,
  Tag,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import type { ConditionKeys } from '../../world/policy-condition.ts'
import type { World } from '../../world/world.ts'
import {
  anyResource,
  type Demand,
  type Rule,
  type Rules,
  removedTags,
  requestTags,
  resourceTags,
} from './demand.ts'
import { existingResource as inEc2 } from './ec2-demands.ts'
import { linkedRole } from './iam.ts'

const SERVICE = 'elasticloadbalancing'
const LINKED = 'elasticloadbalancing.amazonaws.com'

export const existingResource = (world: World, arn: string, keys: ConditionKeys = {}): Demand => ({
  resource: arn,
  keys: { ...keys, ...resourceTags(world.tags.get(arn), SERVICE) },
})

/**
 * EC2 operations that ELB calls with the caller's permissions until the account has a service-linked role
 * (Elastic Load Balancing user guide, "API permissions"; kubernetes/cloud-provider-aws issue 59).
 */
const READ_BEFORE_LINKED =
  'DescribeAccountAttributes DescribeAddresses DescribeInternetGateways DescribeSecurityGroups DescribeSubnets DescribeVpcs'

const firstBalancer = (world: World): Demand[] =>
  world.linkedServices.has(LINKED)
    ? []
    : [
        ...READ_BEFORE_LINKED.split(' ').map((name) => ({ action: `ec2:${name}`, resource: '*', keys: {} })),
        ...linkedRole(world, LINKED, 'AWSServiceRoleForElasticLoadBalancing'),
      ]

/** Permissions for creating a load balancer. The first one in an account also creates ELB's service-linked role. */
export const creating = (
  world: World,
  resource: string,
  {
    Scheme: scheme = 'internet-facing',
    Subnets: subnets = [],
    Tags: tags,
  }: Pick<CreateAccessPointInput, 'Scheme' | 'Subnets' | 'Tags'>,
): Demand[] => [
  {
    resource,
    keys: { ...requestTags(tags), [`${SERVICE}:scheme`]: [scheme], [`${SERVICE}:subnet`]: subnets },
  },
  ...tagging(resource, 'CreateLoadBalancer', tags),
  ...firstBalancer(world),
]

/** Tags in a create call additionally require AddTags. */
const tagging = (resource: string, createAction: string, tags: readonly Tag[] | undefined): Demand[] =>
  tags?.length
    ? [
        {
          resource,
          keys: { ...requestTags(tags), [`${SERVICE}:createaction`]: [createAction] },
          action: `${SERVICE}:AddTags`,
        },
      ]
    : []

const subnetsOf = ({ Subnets, SubnetMappings = [] }: CreateLoadBalancerInput) =>
  Subnets ?? SubnetMappings.flatMap(({ SubnetId }) => SubnetId ?? [])

/** ELB checks with the caller's permissions whether the security groups are in the load balancer's VPC. */
function readSecurityGroups(world: World, input: CreateLoadBalancerInput): Demand[] {
  if (!input.SecurityGroups?.length) return []
  const [subnet = ''] = subnetsOf(input)
  const vpc = world.network.subnets.get(subnet)?.vpcId ?? 'vpc-'
  return [{ ...inEc2(world, vpc), action: 'ec2:GetSecurityGroupsForVpc' }]
}

function createLoadBalancer(world: World, input: CreateLoadBalancerInput): Demand[] {
  const kind = input.Type === 'network' ? 'net' : 'app'
  const resource = arnOf(world, `loadbalancer/${kind}/${input.Name}/*`)
  return [
    ...creating(world, resource, { ...input, Subnets: subnetsOf(input) }),
    ...readSecurityGroups(world, input),
  ]
}

function createTargetGroup(world: World, { Name: name, Tags: tags }: CreateTargetGroupInput): Demand[] {
  const resource = arnOf(world, `targetgroup/${name}/*`)
  return [{ resource, keys: requestTags(tags) }, ...tagging(resource, 'CreateTargetGroup', tags)]
}

function createListener(world: World, input: CreateListenerInput): Demand[] {
  const { LoadBalancerArn: balancer = '', Tags: tags } = input
  const listener = `${balancer.replace(':loadbalancer/', ':listener/')}/*`
  return [existingResource(world, balancer, requestTags(tags)), ...tagging(listener, 'CreateListener', tags)]
}

export const arnOf = ({ region, account }: World, resource: string) =>
  `arn:aws:${SERVICE}:${region}:${account}:${resource}`

const ofBalancer: Rule = (world, { LoadBalancerArn: arn = '' }) => [existingResource(world, arn)]
const ofTargetGroup: Rule = (world, { TargetGroupArn: arn = '' }) => [existingResource(world, arn)]

/** "Actions, resources, and condition keys for Elastic Load Balancing V2" of the service authorization reference. */
export const elbv2Rules: Rules = {
  ...anyResource(
    'DescribeLoadBalancers DescribeLoadBalancerAttributes DescribeTargetGroups DescribeListeners',
  ),
  ...anyResource('DescribeTargetGroupAttributes DescribeTargetHealth DescribeTags'),
  CreateLoadBalancer: createLoadBalancer,
  DeleteLoadBalancer: ofBalancer,
  SetSecurityGroups: ofBalancer,
  ModifyLoadBalancerAttributes: ofBalancer,
  CreateTargetGroup: createTargetGroup,
  ModifyTargetGroup: ofTargetGroup,
  ModifyTargetGroupAttributes: ofTargetGroup,
  DeleteTargetGroup: ofTargetGroup,
  RegisterTargets: ofTargetGroup,
  DeregisterTargets: ofTargetGroup,
  CreateListener: createListener,
  DeleteListener: (world, { ListenerArn: arn = '' }) => [existingResource(world, arn)],
  AddTags: (world, { ResourceArns: arns = [], Tags: tags }: AddTagsInput) =>
    arns.map((arn) => existingResource(world, arn, requestTags(tags))),
  RemoveTags: (world, { ResourceArns: arns = [], TagKeys: keys }: RemoveTagsInput) =>
    arns.map((arn) => existingResource(world, arn, removedTags(keys))),
}
