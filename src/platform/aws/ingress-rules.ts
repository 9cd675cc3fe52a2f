import {
  AuthorizeSecurityGroupIngressCommand,
  DescribeSecurityGroupsCommand,
  type EC2Client,
  type IpPermission,
  RevokeSecurityGroupIngressCommand,
} from '@aws-sdk/client-ec2'
import { type GroupRule, isGroupRule } from '../../decisions/network/group-rules.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { ignoreErrors } from './errors.ts'
import { ruleTags } from './rule-tags.ts'
import { fetchGroups } from './security-groups.ts'

/** Inbound rules by group id. Groups that no longer exist are left out. */
export async function fetchIngressRules(
  ec2: EC2Client,
  ids: readonly string[],
): Promise<ReadonlyMap<string, readonly IpPermission[]>> {
  const groups = await fetchGroups(ec2, ids)
  return new Map(groups.map(({ GroupId = '', IpPermissions = [] }) => [GroupId, IpPermissions]))
}

export const authorizeRules = (
  ec2: EC2Client,
  GroupId: string,
  rules: readonly GroupRule[],
  tags: Tags,
): Promise<void> =>
  changeRules(rules, 'InvalidPermission.Duplicate', (IpPermissions) =>
    ec2.send(
      new AuthorizeSecurityGroupIngressCommand({ GroupId, IpPermissions, TagSpecifications: ruleTags(tags) }),
    ),
  )

export const revokeRules = (ec2: EC2Client, GroupId: string, rules: readonly GroupRule[]): Promise<void> =>
  changeRules(rules, 'InvalidPermission.NotFound', (IpPermissions) =>
    ec2.send(new RevokeSecurityGroupIngressCommand({ GroupId, IpPermissions })),
  )

/** If one of the rules has just been changed, EC2 rejects all with the code `alreadyDone`: then each is sent separately. */
async function changeRules(
  rules: readonly GroupRule[],
  alreadyDone: string,
  send: (permissions: IpPermission[]) => Promise<object>,
): Promise<void> {
  const call = (some: readonly GroupRule[]) => ignoreErrors([alreadyDone], send(some.map(toPermission)))
  if (!rules.length || (await call(rules))) return
  await Promise.all(rules.map((rule) => call([rule])))
}

function toPermission(rule: GroupRule): IpPermission {
  const { protocol: IpProtocol, ports, source, description: Description } = rule
  const peer = isGroupRule(rule)
    ? { UserIdGroupPairs: [{ GroupId: source, Description }] }
    : { IpRanges: [{ CidrIp: source, Description }] }
  return { IpProtocol, FromPort: ports[0], ToPort: ports[1], ...peer }
}

/** Deletes all inbound rules of a group, because a group can't be deleted while a rule refers to it. */
export async function revokeIngress(ec2: EC2Client, id: string): Promise<void> {
  const found = await ignoreErrors(
    ['InvalidGroup.NotFound'],
    ec2.send(new DescribeSecurityGroupsCommand({ GroupIds: [id] })),
  )
  const permissions = found?.SecurityGroups?.[0]?.IpPermissions ?? []
  if (!permissions.length) return
  await ignoreErrors(
    ['InvalidGroup.NotFound', 'InvalidPermission.NotFound'],
    ec2.send(new RevokeSecurityGroupIngressCommand({ GroupId: id, IpPermissions: permissions })),
  )
}
