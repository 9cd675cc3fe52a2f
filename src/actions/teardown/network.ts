import { heldByCycle } from '../../decisions/network/rule-cycles.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { isRetryable } from '../../platform/aws/errors.ts'
import { findReferences, revokeCommand, revokeEgress } from '../../platform/aws/group-references.ts'
import { revokeIngress } from '../../platform/aws/ingress-rules.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { interfacesBy } from '../../platform/aws/leftovers.ts'
import {
  deleteEndpoints,
  deleteGateway,
  deleteRouteTable,
  deleteSubnet,
  deleteVpc,
} from '../../platform/aws/network-leftovers.ts'
import { deleteSecurityGroup } from '../../platform/aws/security-groups.ts'
import { sources } from '../../platform/aws/survey.ts'
import { distinct } from '../../runtime/distinct.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { type Kind, oneByOne, type Removal, resourceIds, taggedInEc2 } from './kind.ts'

const closeGroups = oneByOne(({ ec2 }, { id }) => revokeIngress(ec2, id).then(() => true))
const deleteGroups = oneByOne(({ ec2 }, { id }) => deleteSecurityGroup(ec2, id))

/** Security groups are held by rules that reference them, and by a load balancer's interfaces for some minutes after its deletion. */
export const securityGroups: Kind = {
  ...sources.securityGroups,
  async remove(aws, resources, permit) {
    // Rules first: groups that reference each other block each other's deletion.
    const closed = await closeGroups(aws, resources, permit)
    const deleted = await deleteGroups(aws, resources, permit)
    const { held, failures } = await breakCycles(aws, deleted.held)
    return { held, failures: [...closed.failures, ...deleted.failures, ...failures] }
  },
  ...taggedInEc2,
  heldByMachines: true,
  async holders({ ec2 }, { id }) {
    const [used, references] = await Promise.all([
      interfacesBy(ec2, 'group-id', id),
      findReferences(ec2, [id]),
    ])
    return [...used, ...distinct(references.map(({ from, fromName }) => `${from} (${fromName})`))]
  },
}

/** Revokes the outbound rules with which groups hold each other. If the role may not, no wait helps, so those groups count as failed. */
async function breakCycles({ ec2, region }: AwsClients, held: readonly Leftover[]): Promise<Removal> {
  const references = held.length > 1 ? await findReferences(ec2, resourceIds(held), ['egress']) : []
  const refersTo = (id: string) => references.filter(({ from }) => from === id).map(({ to }) => to)
  const stuck = resourceIds(heldByCycle(held.map((one) => ({ ...one, refersTo: refersTo(one.id) }))))
  const rules = references.filter(({ from }) => stuck.includes(from))
  const settled = await Promise.allSettled(rules.map((rule) => revokeEgress(ec2, rule)))
  const errors = settled.flatMap((one): unknown[] => (one.status === 'rejected' ? [one.reason] : []))
  // One revoked rule may have been enough, which the next attempt shows.
  if (!rules.length || errors.length < rules.length || errors.some(isRetryable)) return { held, failures: [] }
  const commands = rules.map((rule) => `\n  aws ${revokeCommand(rule)} --region ${region}`)
  const failure = new UserError(
    `outbound rules of ${stuck.join(', ')} refer to each other, and could not be revoked: ${firstLineOf(errors[0])}`,
    {
      code: 'deletion-blocked',
      hint: `Give the role the current policies/teardown.json or policies/sweep.json, or revoke the rules yourself:${commands.join('')}`,
      cause: errors[0],
    },
  )
  return { held: held.filter(({ id }) => !stuck.includes(id)), failures: [failure] }
}

/** Network interfaces are deleted with their machine. */
export const interfaces: Kind = {
  ...sources.interfaces,
  ...taggedInEc2,
}

/** Endpoints that were created for the cluster in the user's VPC. They cost money by the hour. */
export const endpoints: Kind = {
  ...sources.endpoints,
  async remove({ ec2 }, resources) {
    const shown = await deleteEndpoints(ec2, resourceIds(resources))
    return { held: resources.filter(({ id }) => shown.includes(id)), failures: [] }
  },
  ...taggedInEc2,
}

/** A gateway is held as long as the VPC has public addresses in use. */
export const gateways: Kind = {
  ...sources.gateways,
  remove: oneByOne(({ ec2 }, { id }) => deleteGateway(ec2, id)),
  ...taggedInEc2,
}

/** Subnets are held by a load balancer's interfaces for some minutes after its deletion. */
export const subnets: Kind = {
  ...sources.subnets,
  remove: oneByOne(({ ec2 }, { id }) => deleteSubnet(ec2, id)),
  ...taggedInEc2,
  heldByMachines: true,
  holders: ({ ec2 }, { id }) => interfacesBy(ec2, 'subnet-id', id),
}

/** Route tables are held by their subnets. */
export const routeTables: Kind = {
  ...sources.routeTables,
  remove: oneByOne(({ ec2 }, { id }) => deleteRouteTable(ec2, id)),
  ...taggedInEc2,
}

/** A VPC is held by everything in it, including other people's resources. */
export const vpcs: Kind = {
  ...sources.vpcs,
  remove: oneByOne(({ ec2 }, { id }) => deleteVpc(ec2, id)),
  ...taggedInEc2,
  heldByMachines: true,
  holders: ({ ec2 }, { id }) => interfacesBy(ec2, 'vpc-id', id),
}
