import type { EC2Client } from '@aws-sdk/client-ec2'
import {
  DescribeTagsCommand,
  type ElasticLoadBalancingV2Client,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import type { IAMClient } from '@aws-sdk/client-iam'
import { type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { compact } from '../../runtime/compact.ts'
import { findBalancerByName } from '../balancer/network-balancer.ts'
import { findTargetGroup } from '../balancer/target-groups.ts'
import { ignoreErrors } from './errors.ts'
import { findRoleAndProfile } from './roles.ts'
import { findGroupsByName } from './security-groups.ts'
import { tagsOf } from './tag-list.ts'

/** An existing resource with a name that the cluster would use. */
export interface NamedResource {
  /** `security group pr-42-nodes` */
  readonly what: string
  readonly tags: Tags
}

/** Resources of a cluster are tagged when they are created, so one without the tag belongs to someone else. */
export const isForeign = ({ tags }: NamedResource, cluster: string) => tags[tagKeys.cluster] !== cluster

export const groupsWithName = async (
  ec2: EC2Client,
  vpcId: string,
  names: readonly string[],
): Promise<NamedResource[]> =>
  (await findGroupsByName(ec2, vpcId, names)).map(({ GroupName, Tags }) => ({
    what: `security group ${GroupName}`,
    tags: tagsOf(Tags),
  }))

export const balancerWithName = async (
  elb: ElasticLoadBalancingV2Client,
  name: string,
): Promise<NamedResource[]> =>
  withTags(elb, `load balancer ${name}`, (await findBalancerByName(elb, name))?.LoadBalancerArn)

export const targetGroupWithName = async (
  elb: ElasticLoadBalancingV2Client,
  name: string,
): Promise<NamedResource[]> => withTags(elb, `target group ${name}`, await findTargetGroup(elb, name))

async function withTags(
  elb: ElasticLoadBalancingV2Client,
  what: string,
  arn: string | undefined,
): Promise<NamedResource[]> {
  if (!arn) return []
  const request = elb.send(new DescribeTagsCommand({ ResourceArns: [arn] }))
  const answer = await ignoreErrors(['LoadBalancerNotFound', 'TargetGroupNotFound'], request)
  return (answer?.TagDescriptions ?? []).map(({ Tags }) => ({ what, tags: tagsOf(Tags) }))
}

export async function roleAndProfileWithName(iam: IAMClient, name: string): Promise<NamedResource[]> {
  const { role, profile } = await findRoleAndProfile(iam, name)
  return compact([
    role && { what: `role ${name}`, tags: role },
    profile && { what: `instance profile ${name}`, tags: profile },
  ])
}
