import type { Context, ResolvedContext } from '../../context/context.ts'
import { named, type PlannedResource, type ResourceKind } from '../../decisions/machines/plan.ts'
import { BALANCED_PORTS } from '../../decisions/network/port-matrix.ts'
import { nodeRights } from '../../decisions/permissions/node-policy.ts'
import { names } from '../../decisions/state/names.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { distinctRoles, findNodeRoles } from '../../migrations/shared-role.ts'
import { findOwnEndpoints } from '../../platform/aws/endpoints.ts'
import { findGateways, findRouteTables } from '../../platform/aws/network-leftovers.ts'
import { findParameters } from '../../platform/aws/parameters.ts'
import { findRoleAndProfile } from '../../platform/aws/roles.ts'
import { findSecurityGroups } from '../../platform/aws/security-groups.ts'
import { warnIfSkipped } from '../../platform/aws/skip-outages.ts'
import { findTaggedTargetGroups } from '../../platform/balancer/tagged-balancers.ts'
import { isIsolated } from '../../settings/table/spec.ts'
import { describeExposed } from '../../settings/values/exposed-ports.ts'
import type { Choice } from './choose-machines.ts'
import { forChecks } from './conflicting-resources.ts'

/** All resources of a cluster except its machines: those that exist, and those that a run would create. */
export async function planResources(context: ResolvedContext, choice: Choice): Promise<PlannedResource[]> {
  const { aws, spec } = context
  const { clusterName } = spec
  const [groups, balancer, targetGroups, parameters] = await Promise.all([
    findSecurityGroups(aws.ec2, { cluster: clusterName }),
    context.balancer(),
    spec.balancer === 'nlb' ? findTaggedTargetGroups(aws.elb, { cluster: clusterName }) : [],
    findParameters(aws.ssm, names.parameters(clusterName)),
  ])
  const identity = await planIdentity(forChecks(context), choice).catch(
    warnIfSkipped(context.log, 'could not check whether the roles and instance profiles still exist'),
  )
  const groupNames = groups.map(({ name }) => name)
  const targetGroupNames = targetGroups.map(({ name }) => name)
  const listener = (port: number, detail: string) =>
    named(
      'target group and listener',
      names.targetGroup(clusterName, port),
      targetGroupNames,
      `TCP ${port}, ${detail}`,
    )
  const balancing = [
    named('security group', names.balancerSecurityGroup(clusterName), groupNames, 'for the load balancer'),
    named(
      'network load balancer',
      names.loadBalancer(clusterName),
      balancer ? [balancer.name] : [],
      // An existing one keeps its scheme.
      `${balancer?.scheme ?? spec.loadBalancer}, cross-zone`,
    ),
    ...BALANCED_PORTS.map((port) => listener(port, 'health on 6443')),
    ...spec.expose.map((port) => listener(port, `for ${describeExposed(spec, port, choice.rke2Version)}`)),
  ]
  return [
    ...(await planOwnNetwork(context, choice)),
    ...(await planOwnEndpoints(context, choice)),
    named('security group', names.nodesSecurityGroup(clusterName), groupNames, 'between the nodes'),
    ...(spec.balancer === 'nlb' ? balancing : []),
    ...(identity ?? []),
    named('parameter', names.token(clusterName), parameters, 'join token, encrypted'),
    named('parameter', names.agentToken(clusterName), parameters, 'join token for agents, encrypted'),
    named(
      'parameter',
      names.kubeconfig(clusterName),
      parameters,
      'kubeconfig, encrypted; created by the first server',
    ),
  ]
}

const single = (kind: ResourceKind, name: string, exists: boolean, detail: string) =>
  named(kind, name, exists ? [name] : [], detail)

/** The roles and instance profiles of the nodes, or the user's own instance profile. */
async function planIdentity({ aws, spec }: Context, { existing }: Choice): Promise<PlannedResource[]> {
  if (spec.instanceProfile) return [single('instance profile', spec.instanceProfile, true, 'your own')]
  const roles = distinctRoles(await findNodeRoles({ aws, spec }, allNodes(existing).length > 0))
  const planned = roles.map(async ({ role, name }) => {
    const found = await findRoleAndProfile(aws.iam, name)
    const machines = roles.length > 1 ? `${role}s` : 'nodes'
    return [
      single('role', name, found.role !== undefined, `below ${spec.iamPath}: for ${nodeRights(spec, role)}`),
      single('instance profile', name, found.profile !== undefined, `gives the role to the ${machines}`),
    ]
  })
  return (await Promise.all(planned)).flat()
}

/** The cluster's own VPC with its subnets, gateway and route table; nothing unless `create-vpc` is set. */
async function planOwnNetwork({ aws, spec }: Context, { network }: Choice): Promise<PlannedResource[]> {
  if (!spec.createVpc) return []
  const search = { cluster: spec.clusterName }
  const [gateways, tables] = await Promise.all([
    findGateways(aws.ec2, search),
    findRouteTables(aws.ec2, search),
  ])
  const name = names.vpc(spec.clusterName)
  return [
    single('VPC', name, network.vpcId !== '', network.cidrs.join(', ')),
    ...network.subnets.map(({ id, zone, cidr }) =>
      single('subnet', `${name} ${zone}`, id !== '', `${cidr}, public addresses`),
    ),
    single('internet gateway', name, gateways.length > 0, 'attached to the VPC'),
    single('route table', name, tables.length > 0, 'routes all subnets to the internet gateway'),
  ]
}

/** The VPC endpoints that are missing, and those that were created for the cluster. */
async function planOwnEndpoints({ aws, spec }: Context, { endpoints }: Choice): Promise<PlannedResource[]> {
  if (!spec.createEndpoints && !isIsolated(spec)) return []
  const own = await findOwnEndpoints(aws.ec2, spec.clusterName)
  const existing = own.map(({ service }) => service)
  const all = [...new Set([...existing, ...endpoints.services, ...endpoints.gateways])]
  if (!all.length) return []
  const group = names.endpointsSecurityGroup(spec.clusterName)
  const groups = await findSecurityGroups(aws.ec2, { cluster: spec.clusterName })
  const groupNames = groups.map(({ name }) => name)
  return [
    named('security group', group, groupNames, 'lets the nodes reach the endpoints'),
    ...all.map((service) =>
      named(
        'VPC endpoint',
        service,
        existing,
        service.endsWith('.s3')
          ? 'gateway, in the routes of the private subnets'
          : 'interface, private DNS, in each private subnet',
      ),
    ),
  ]
}
