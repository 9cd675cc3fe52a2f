import {
  CreateSecurityGroupCommand,
  DeleteSecurityGroupCommand,
  type EC2Client,
  type Filter,
  type IpPermission,
  paginateDescribeSecurityGroups,
  type SecurityGroup,
} from '@aws-sdk/client-ec2'
import type { GroupRule } from '../../decisions/network/group-rules.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { batches } from '../../runtime/batches.ts'
import { ignoreErrors, isDeleted } from './errors.ts'
import { MAX_VALUES } from './instances.ts'
import { type Leftover, leftoverOf, type Search, searchEc2, withOurTag } from './leftover.ts'
import { allPages } from './pages.ts'
import { tagSpecifications, toFilters } from './tag-list.ts'

/** Security groups of one cluster, or of all clusters. */
export const findSecurityGroups = (ec2: EC2Client, search: Search): Promise<Leftover[]> =>
  searchEc2(search, async (filter) => (await groupsBy(ec2, [filter])).map(toLeftoverGroup))

export const groupsBy = (client: EC2Client, Filters: Filter[]): Promise<SecurityGroup[]> =>
  allPages(paginateDescribeSecurityGroups({ client }, { Filters, MaxResults: 1000 }), 'SecurityGroups')

/** The security groups that have a tag with one of these keys, whoever created them. */
export async function groupsWithTagKeys(ec2: EC2Client, keys: readonly string[]): Promise<Leftover[]> {
  const searches = batches(keys, MAX_VALUES).map((Values) => groupsBy(ec2, [{ Name: 'tag-key', Values }]))
  return (await Promise.all(searches)).flat().map(toLeftoverGroup)
}

export const toLeftoverGroup = ({ GroupId, GroupName, Tags, VpcId }: SecurityGroup): Leftover => ({
  ...leftoverOf(GroupId, Tags),
  name: GroupName ?? '',
  type: 'security group',
  vpcId: VpcId,
})

/** An existing group, with its inbound rules. */
export interface ExistingGroup {
  readonly id: string
  readonly rules: readonly GroupRule[]
}

const toExistingGroup = ({ GroupId = '', IpPermissions = [] }: SecurityGroup): ExistingGroup => ({
  id: GroupId,
  rules: IpPermissions.flatMap(toRules),
})

/** AWS lists all sources of a port in one permission. */
function toRules(permission: IpPermission): GroupRule[] {
  const { IpProtocol: protocol = '', FromPort = -1, ToPort = -1 } = permission
  const rule = (source = '', description = ''): GroupRule => ({
    protocol,
    ports: [FromPort, ToPort],
    source,
    description,
  })
  return [
    ...(permission.UserIdGroupPairs ?? []).map(({ GroupId, Description }) => rule(GroupId, Description)),
    ...(permission.IpRanges ?? []).map(({ CidrIp, Description }) => rule(CidrIp, Description)),
  ]
}

/** The security groups of one cluster or of all, with their inbound rules. */
export const findClusterGroups = async (
  ec2: EC2Client,
  cluster?: string,
): Promise<(ExistingGroup & Leftover)[]> =>
  (await groupsBy(ec2, [withOurTag({ cluster })])).map((group) => ({
    ...toLeftoverGroup(group),
    ...toExistingGroup(group),
  }))

/** Finds a group by name, or creates it. @throws InvalidGroup.NotFound if EC2 says that it exists, but does not show it yet */
export async function ensureSecurityGroup(
  ec2: EC2Client,
  options: { name: string; description: string; vpcId: string; tags: Tags },
): Promise<ExistingGroup> {
  const existing = await findGroup(ec2, options)
  if (existing) return existing
  const created = await ignoreErrors(
    ['InvalidGroup.Duplicate'],
    ec2.send(
      new CreateSecurityGroupCommand({
        GroupName: options.name,
        Description: options.description,
        VpcId: options.vpcId,
        TagSpecifications: tagSpecifications('security-group', options.name, options.tags),
      }),
    ),
  )
  if (created?.GroupId) return { id: created.GroupId, rules: [] }
  const duplicate = await findGroup(ec2, options)
  if (duplicate) return duplicate
  throw Object.assign(new Error(`the security group ${options.name} exists, but EC2 does not show it yet`), {
    name: 'InvalidGroup.NotFound',
  })
}

/** Finds groups of a VPC by name, as EC2 returns them. */
export async function findGroupsByName(
  ec2: EC2Client,
  vpcId: string,
  names: readonly string[],
): Promise<SecurityGroup[]> {
  return await groupsBy(ec2, toFilters({ 'group-name': names, 'vpc-id': vpcId }))
}

async function findGroup(
  ec2: EC2Client,
  { name, vpcId }: { name: string; vpcId: string },
): Promise<ExistingGroup | undefined> {
  const [group] = await findGroupsByName(ec2, vpcId, [name])
  return group && toExistingGroup(group)
}

/** Groups that no longer exist are left out. */
export async function fetchGroups(ec2: EC2Client, ids: readonly string[]): Promise<SecurityGroup[]> {
  if (!ids.length) return []
  return await groupsBy(ec2, toFilters({ 'group-id': [...new Set(ids)] }))
}

/** @returns whether the group is deleted; false while a network interface still uses it, which ends by itself */
export const deleteSecurityGroup = (ec2: EC2Client, id: string): Promise<boolean> =>
  isDeleted(ec2.send(new DeleteSecurityGroupCommand({ GroupId: id })), {
    notFound: 'InvalidGroup.NotFound',
    inUse: ['DependencyViolation'],
  })
