import {
  AuthorizeSecurityGroupEgressCommand,
  type EC2Client,
  ModifyVpcAttributeCommand,
  RevokeSecurityGroupEgressCommand,
} from '@aws-sdk/client-ec2'
import type { Tags } from '../../decisions/state/tags.ts'
import { ignoreErrors } from './errors.ts'
import { ruleTags } from './rule-tags.ts'
import { fetchGroups } from './security-groups.ts'

/** Endpoints with private DNS need DNS hostnames, which are off in a new VPC. */
export async function enableDnsHostnames(ec2: EC2Client, VpcId: string): Promise<void> {
  await ec2.send(new ModifyVpcAttributeCommand({ VpcId, EnableDnsHostnames: { Value: true } }))
}

/** Replaces the default outbound rule of a group by one for a range. */
export async function limitEgress(ec2: EC2Client, GroupId: string, cidr: string, tags: Tags): Promise<void> {
  const to = (CidrIp: string) => ({ GroupId, IpPermissions: [{ IpProtocol: '-1', IpRanges: [{ CidrIp }] }] })
  await ignoreErrors(
    ['InvalidPermission.Duplicate'],
    ec2.send(new AuthorizeSecurityGroupEgressCommand({ ...to(cidr), TagSpecifications: ruleTags(tags) })),
  )
  await ignoreErrors(
    ['InvalidPermission.NotFound'],
    ec2.send(new RevokeSecurityGroupEgressCommand(to('0.0.0.0/0'))),
  )
}

/** The ranges and prefix lists in the outbound rules of a group. */
export async function egressTargets(ec2: EC2Client, groupId: string): Promise<string[]> {
  const [group] = await fetchGroups(ec2, [groupId])
  return (group?.IpPermissionsEgress ?? []).flatMap(
    ({ IpRanges = [], Ipv6Ranges = [], PrefixListIds = [] }) => [
      ...IpRanges.map(({ CidrIp = '' }) => CidrIp),
      ...Ipv6Ranges.map(({ CidrIpv6 = '' }) => CidrIpv6),
      ...PrefixListIds.map(({ PrefixListId = '' }) => PrefixListId),
    ],
  )
}
