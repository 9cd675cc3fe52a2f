import { harmlessTags } from '../permissions/node-tags.ts'
import { type ArnScope, allow } from '../permissions/permission.ts'
import type { SimulatedRequest } from '../permissions/simulated-request.ts'
import { kubernetesTag } from '../state/tags.ts'

const ELB = 'elasticloadbalancing'

const READS = [
  'ec2:DescribeAvailabilityZones',
  'ec2:DescribeInstances',
  'ec2:DescribeRouteTables',
  'ec2:DescribeSecurityGroups',
  'ec2:DescribeSubnets',
  'ec2:DescribeVpcs',
  ...[
    'Listeners',
    'LoadBalancerAttributes',
    'LoadBalancerPolicies',
    'LoadBalancers',
    'TargetGroupAttributes',
    'TargetGroups',
    'TargetHealth',
  ].map((what) => `${ELB}:Describe${what}`),
]

const CHANGES_OF_BALANCERS = [
  'ApplySecurityGroupsToLoadBalancer',
  'AttachLoadBalancerToSubnets',
  'ConfigureHealthCheck',
  'CreateListener',
  'CreateLoadBalancerListeners',
  'CreateLoadBalancerPolicy',
  'DeleteLoadBalancer',
  'DeleteLoadBalancerListeners',
  'DeregisterInstancesFromLoadBalancer',
  'DetachLoadBalancerFromSubnets',
  'ModifyLoadBalancerAttributes',
  'RegisterInstancesWithLoadBalancer',
  'SetLoadBalancerPoliciesForBackendServer',
  'SetLoadBalancerPoliciesOfListener',
].map((action) => `${ELB}:${action}`)

const CHANGES_OF_TARGETS = [
  'DeleteTargetGroup',
  'DeregisterTargets',
  'ModifyTargetGroup',
  'ModifyTargetGroupAttributes',
  'RegisterTargets',
].map((action) => `${ELB}:${action}`)

// With an account's first load balancer, AWS creates its own role, and makes these calls with the rights of the caller.
const LINKED_SERVICE = `${ELB}.amazonaws.com`
const FIRST_READS = ['ec2:DescribeAccountAttributes', 'ec2:DescribeAddresses', 'ec2:DescribeInternetGateways']

/**
 * What AWS's cloud controller needs on the nodes’ role for Services of type LoadBalancer: it may only change what has the tag of this
 * cluster. test/decisions/node-config/cloud-provider-calls.test.ts lists its calls.
 */
export function balancerStatements({
  cluster,
  partition,
}: Pick<ArnScope, 'cluster' | 'partition'>): object[] {
  const { key, value } = kubernetesTag(cluster)
  const tagged = (kind: 'RequestTag' | 'ResourceTag') => ({ StringEquals: { [`aws:${kind}/${key}`]: value } })
  const any = (service: string, type: string) => `arn:${partition}:${service}:*:*:${type}/*`
  const [group, balancer, listener, targets] = [
    any('ec2', 'security-group'),
    any(ELB, 'loadbalancer'),
    any(ELB, 'listener/net'),
    any(ELB, 'targetgroup'),
  ]
  return [
    allow([...READS, ...FIRST_READS], '*'),
    allow(
      'iam:CreateServiceLinkedRole',
      `arn:${partition}:iam::*:role/aws-service-role/${LINKED_SERVICE}/*`,
      {
        StringEquals: { 'iam:AWSServiceName': LINKED_SERVICE },
      },
    ),
    allow('ec2:CreateSecurityGroup', any('ec2', 'vpc')),
    allow('ec2:CreateSecurityGroup', group, tagged('RequestTag')),
    allow('ec2:CreateTags', group, {
      StringEquals: { 'ec2:CreateAction': 'CreateSecurityGroup' },
      ...harmlessTags(cluster),
    }),
    allow(
      ['ec2:AuthorizeSecurityGroupIngress', 'ec2:DeleteSecurityGroup', 'ec2:RevokeSecurityGroupIngress'],
      group,
      tagged('ResourceTag'),
    ),
    allow(`${ELB}:CreateLoadBalancer`, balancer, tagged('RequestTag')),
    allow(`${ELB}:CreateTargetGroup`, targets, tagged('RequestTag')),
    allow(`${ELB}:AddTags`, [balancer, listener, targets], {
      StringEquals: {
        [`${ELB}:CreateAction`]: ['CreateLoadBalancer', 'CreateListener', 'CreateTargetGroup'],
      },
      ...harmlessTags(cluster),
    }),
    // Each sync of a classic load balancer adds the tags of the Service's annotation again.
    allow(`${ELB}:AddTags`, balancer, { ...tagged('ResourceTag'), ...harmlessTags(cluster) }),
    allow(CHANGES_OF_BALANCERS, balancer, tagged('ResourceTag')),
    allow(CHANGES_OF_TARGETS, targets, tagged('ResourceTag')),
    allow([`${ELB}:DeleteListener`, `${ELB}:ModifyListener`], listener, tagged('ResourceTag')),
  ]
}

/** Requests that the policy allows, to check the user’s own role. */
export function balancerRequests({ cluster, region, account, partition }: ArnScope): SimulatedRequest[] {
  const { key, value } = kubernetesTag(cluster)
  const one = (service: string, type: string) => `arn:${partition}:${service}:${region}:${account}:${type}/*`
  return [
    {
      actions: [`${ELB}:CreateLoadBalancer`],
      resources: [one(ELB, 'loadbalancer')],
      context: { [`aws:RequestTag/${key}`]: [value] },
    },
    {
      actions: ['ec2:AuthorizeSecurityGroupIngress'],
      resources: [one('ec2', 'security-group')],
      context: { [`aws:ResourceTag/${key}`]: [value] },
    },
  ]
}
