import { revokeIngress } from '../../platform/aws/ingress-rules.ts'
import { interfacesBy } from '../../platform/aws/leftovers.ts'
import {
  deleteEndpoints,
  deleteGateway,
  deleteRouteTable,
  deleteSubnet,
  deleteVpc,
} from '../../platform/aws/network-leftovers.ts'
import { deleteSecurityGroup, groupsReferencing } from '../../platform/aws/security-groups.ts'
import { sources } from '../../platform/aws/survey.ts'
import { type Kind, oneByOne, resourceIds, tagInEc2 } from './kind.ts'

const closeGroups = oneByOne(({ ec2 }, { id }) => revokeIngress(ec2, id).then(() => true))
const deleteGroups = oneByOne(({ ec2 }, { id }) => deleteSecurityGroup(ec2, id))

/** Security groups are held by rules that reference them, and by a load balancer's interfaces for some minutes after its deletion. */
export const securityGroups: Kind = {
  ...sources.securityGroups,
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
  ...sources.interfaces,
  tag: tagInEc2,
}

/** Endpoints that were created for the cluster in the user's VPC. They cost money by the hour. */
export const endpoints: Kind = {
  ...sources.endpoints,
  async remove({ ec2 }, resources) {
    const shown = await deleteEndpoints(ec2, resourceIds(resources))
    return { held: resources.filter(({ id }) => shown.includes(id)), failures: [] }
  },
  tag: tagInEc2,
}

/** A gateway is held as long as the VPC has public addresses in use. */
export const gateways: Kind = {
  ...sources.gateways,
  remove: oneByOne(({ ec2 }, { id }) => deleteGateway(ec2, id)),
  tag: tagInEc2,
}

/** Subnets are held by a load balancer's interfaces for some minutes after its deletion. */
export const subnets: Kind = {
  ...sources.subnets,
  remove: oneByOne(({ ec2 }, { id }) => deleteSubnet(ec2, id)),
  tag: tagInEc2,
  heldByMachines: true,
  holders: ({ ec2 }, { id }) => interfacesBy(ec2, 'subnet-id', id),
}

/** Route tables are held by their subnets. */
export const routeTables: Kind = {
  ...sources.routeTables,
  remove: oneByOne(({ ec2 }, { id }) => deleteRouteTable(ec2, id)),
  tag: tagInEc2,
}

/** A VPC is held by everything in it, including other people's resources. */
export const vpcs: Kind = {
  ...sources.vpcs,
  remove: oneByOne(({ ec2 }, { id }) => deleteVpc(ec2, id)),
  tag: tagInEc2,
  heldByMachines: true,
  holders: ({ ec2 }, { id }) => interfacesBy(ec2, 'vpc-id', id),
}
