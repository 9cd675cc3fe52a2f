import { revokeIngress } from '../../platform/aws/ingress-rules.ts'
import { findInterfaces, interfacesBy } from '../../platform/aws/leftovers.ts'
import {
  deleteEndpoints,
  deleteGateway,
  deleteRouteTable,
  deleteSubnet,
  deleteVpc,
  findEndpoints,
  findGateways,
  findRouteTables,
  findSubnets,
  findVpcs,
} from '../../platform/aws/network-leftovers.ts'
import {
  deleteSecurityGroup,
  findSecurityGroups,
  groupsReferencing,
} from '../../platform/aws/security-groups.ts'
import { type Kind, oneByOne, resourceIds, tagInEc2 } from './kind.ts'

const closeGroups = oneByOne(({ ec2 }, { id }) => revokeIngress(ec2, id).then(() => true))
const deleteGroups = oneByOne(({ ec2 }, { id }) => deleteSecurityGroup(ec2, id))

/** Security groups are held by rules that reference them, and by a load balancer's interfaces for some minutes after its deletion. */
export const securityGroups: Kind = {
  name: 'security groups',
  find: ({ ec2 }, search) => findSecurityGroups(ec2, search),
  async remove(aws, resources, permit) {
    // Rules first: groups that reference each other block each other's deletion.
    const closed = await closeGroups(aws, resources, permit)
    const deleted = await deleteGroups(aws, resources, permit)
    return { held: deleted.held, failures: [...closed.failures, ...deleted.failures] }
  },
  tag: tagInEc2,
  heldByMachines: true,
  holders: async ({ ec2 }, { id }) =>
    (await Promise.all([interfacesBy(ec2, 'group-id', id), groupsReferencing(ec2, id)])).flat(),
}

/** Network interfaces are deleted with their machine. */
export const interfaces: Kind = {
  name: 'network interfaces',
  find: ({ ec2 }, search) => findInterfaces(ec2, search),
  tag: tagInEc2,
}

/** Endpoints that were created for the cluster in the user's VPC. They cost money by the hour. */
export const endpoints: Kind = {
  name: 'VPC endpoints',
  find: ({ ec2 }, search) => findEndpoints(ec2, search),
  async remove({ ec2 }, resources) {
    const shown = await deleteEndpoints(ec2, resourceIds(resources))
    return { held: resources.filter(({ id }) => shown.includes(id)), failures: [] }
  },
  tag: tagInEc2,
}

/** A gateway is held as long as the VPC has public addresses in use. */
export const gateways: Kind = {
  name: 'internet gateways',
  find: ({ ec2 }, search) => findGateways(ec2, search),
  remove: oneByOne(({ ec2 }, { id }) => deleteGateway(ec2, id)),
  tag: tagInEc2,
}

/** Subnets are held by a load balancer's interfaces for some minutes after its deletion. */
export const subnets: Kind = {
  name: 'subnets',
  find: ({ ec2 }, search) => findSubnets(ec2, search),
  remove: oneByOne(({ ec2 }, { id }) => deleteSubnet(ec2, id)),
  tag: tagInEc2,
  heldByMachines: true,
  holders: ({ ec2 }, { id }) => interfacesBy(ec2, 'subnet-id', id),
}

/** Route tables are held by their subnets. */
export const routeTables: Kind = {
  name: 'route tables',
  find: ({ ec2 }, search) => findRouteTables(ec2, search),
  remove: oneByOne(({ ec2 }, { id }) => deleteRouteTable(ec2, id)),
  tag: tagInEc2,
}

/** A VPC is held by everything in it, including other people's resources. */
export const vpcs: Kind = {
  name: 'VPCs',
  find: ({ ec2 }, search) => findVpcs(ec2, search),
  remove: oneByOne(({ ec2 }, { id }) => deleteVpc(ec2, id)),
  tag: tagInEc2,
  heldByMachines: true,
  holders: ({ ec2 }, { id }) => interfacesBy(ec2, 'vpc-id', id),
}
