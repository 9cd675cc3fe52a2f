import {
  AuthorizeSecurityGroupIngressCommand,
  DescribeSecurityGroupsCommand,
  type EC2Client,
  type IpPermission,
  RevokeSecurityGroupIngressCommand,
} from '@aws-sdk/client-ec2'
import type { IngressRule } from '../../decisions/network/port-matrix.ts'
import { ignoreErrors } from './errors.ts'
import { type ExistingGroup, fetchGroups } from './security-groups.ts'

/** Allows traffic to the nodes from other nodes and from the load balancer. Keeps existing rules. */
export async function authorizeNodeTraffic(
  ec2: EC2Client,
  groups: { nodes: ExistingGroup; balancer: ExistingGroup | undefined },
  ingress: readonly IngressRule[],
): Promise<void> {
  const permissions = ingress.flatMap(({ protocol, ports: [FromPort, ToPort], from, why }) => {
    const source = groups[from]
    if (!source) return []
    const UserIdGroupPairs = [{ GroupId: source.id, Description: why }]
    return { IpProtocol: protocol, FromPort, ToPort, UserIdGroupPairs }
  })
  await authorize(ec2, groups.nodes, permissions)
}

/** Allows HTTPS from the nodes to the VPC endpoints. */
export async function authorizeHttpsFromNodes(
  ec2: EC2Client,
  group: ExistingGroup,
  nodesGroup: string,
): Promise<void> {
  const UserIdGroupPairs = [{ GroupId: nodesGroup, Description: 'SSM agents of the nodes' }]
  await authorize(ec2, group, [{ IpProtocol: 'tcp', FromPort: 443, ToPort: 443, UserIdGroupPairs }])
}

/** Inbound rules by group id. Groups that no longer exist are left out. */
export async function fetchIngressRules(
  ec2: EC2Client,
  ids: readonly string[],
): Promise<ReadonlyMap<string, readonly IpPermission[]>> {
  const groups = await fetchGroups(ec2, ids)
  return new Map(groups.map(({ GroupId = '', IpPermissions = [] }) => [GroupId, IpPermissions]))
}

/** Allows CIDR ranges to reach ports of the load balancer or the servers. */
export async function authorizeClients(
  ec2: EC2Client,
  group: ExistingGroup,
  { cidrs, ports }: { cidrs: readonly string[]; ports: readonly number[] },
): Promise<void> {
  const rules = ports.flatMap((port) =>
    [...new Set(cidrs)].map((CidrIp) => ({
      IpProtocol: 'tcp',
      FromPort: port,
      ToPort: port,
      IpRanges: [{ CidrIp, Description: 'may reach the cluster' }],
    })),
  )
  await authorize(ec2, group, rules)
}

/** Adds the missing rules. If another run has just added one of them, EC2 rejects all: then each is added separately. */
async function authorize(
  ec2: EC2Client,
  group: ExistingGroup,
  wanted: readonly IpPermission[],
): Promise<void> {
  const present = new Set(group.rules.flatMap(keysOf))
  const missing = wanted.filter((rule) => !keysOf(rule).every((key) => present.has(key)))
  if (!missing.length) return
  const call = (IpPermissions: IpPermission[]) =>
    ignoreErrors(
      ['InvalidPermission.Duplicate'],
      ec2.send(new AuthorizeSecurityGroupIngressCommand({ GroupId: group.id, IpPermissions })),
    )
  if (await call(missing)) return
  await Promise.all(missing.map((rule) => call([rule])))
}

/** One key per source, since AWS groups several sources of a port into one permission. */
const keysOf = ({ IpProtocol, FromPort, ToPort, UserIdGroupPairs, IpRanges }: IpPermission): string[] =>
  [
    ...(UserIdGroupPairs ?? []).map((pair) => pair.GroupId),
    ...(IpRanges ?? []).map((range) => range.CidrIp),
  ].map((source) => `${IpProtocol} ${FromPort} ${ToPort} ${source}`)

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
