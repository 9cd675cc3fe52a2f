import type { Context, ResolvedContext } from '../../context/context.ts'
import type { MachinePool, TypeFacts } from '../../decisions/machines/machine-pools.ts'
import { networkFaults } from '../../decisions/network/network-faults.ts'
import { chooseZones, missingSubnets, zoneCountOfNewVpc } from '../../decisions/network/own-vpc.ts'
import type { ClusterNode, ClusterNodes } from '../../decisions/state/nodes.ts'
import { overlap, usableAddresses } from '../../decisions/values/cidr.ts'
import { findZones, type Network } from '../../platform/aws/network.ts'
import { findOwnVpc } from '../../platform/aws/own-vpc.ts'
import { fetchGroups } from '../../platform/aws/security-groups.ts'
import { UserError } from '../../runtime/errors.ts'

/** The cluster's own VPC as it will be after the run. Resources that don't exist yet have an empty id. */
export async function planNetwork(
  { aws, spec, copy }: ResolvedContext,
  pools: readonly MachinePool[],
  types: Promise<ReadonlyMap<string, TypeFacts>>,
): Promise<Network> {
  const [zones, existing, facts] = await Promise.all([
    findZones(aws.ec2),
    findOwnVpc(aws.ec2, spec.clusterName),
    types,
  ])
  const { vpcId = '', cidr = spec.vpcCidr, subnets = [] } = existing ?? {}
  const chosen = chooseZones(zones, {
    count: zoneCountOfNewVpc(spec.minZones),
    existing: [...new Set([...subnets, ...(copy?.subnets ?? [])].map(({ zone }) => zone))],
    pools,
    offered: (name) => facts.get(name)?.zones ?? [],
  })
  const missing = missingSubnets(cidr, chosen, subnets, copy?.subnets).map((subnet) => ({
    ...subnet,
    id: '',
    vpcId,
    publicAddresses: true,
    freeAddresses: usableAddresses(subnet.cidr),
  }))
  return {
    vpcId,
    cidrs: [cidr],
    subnets: [...subnets, ...missing].toSorted((a, b) => a.zone.localeCompare(b.zone)),
  }
}

/** Checks that the cluster fits into the network. @throws UserError with every problem */
export function validateNetwork(
  network: Network,
  { spec }: Context,
  existing: { nodes: ClusterNodes; newBalancer: boolean },
): Network {
  const { servers, agents } = existing.nodes
  const other = [...servers, ...agents].find(({ vpcId }) => vpcId && vpcId !== network.vpcId)
  if (other) throw elsewhere(other, network.vpcId || 'a new VPC')
  const newMachines = spec.servers + spec.agents - servers.length - agents.length
  const faults = networkFaults({ ...spec, newMachines, newBalancer: existing.newBalancer }, network.subnets)
  if (faults.length)
    throw new UserError(faults.join('\n'), { code: 'network-unsuitable', hint: 'Nothing was changed.' })
  for (const range of [spec.clusterCidr, spec.serviceCidr])
    for (const cidr of network.cidrs)
      if (overlap(range, cidr)) {
        const message = `${range} overlaps the VPC’s range ${cidr}, so node addresses could collide with pod or service addresses`
        throw new UserError(message, {
          code: 'cidr-overlap',
          hint: 'Set a different cluster-cidr and service-cidr, such as 10.142.0.0/16 and 10.143.0.0/16.',
        })
      }
  return network
}

const elsewhere = ({ name, vpcId }: ClusterNode, requested: string) =>
  new UserError(`vpc-id: ${name} is in ${vpcId}, but the settings ask for ${requested}`, {
    code: 'vpc-mismatch',
    hint: 'Use the same vpc-id, subnet-ids and create-vpc as when the cluster was created, or another cluster-name. Nothing was changed.',
  })

/** @throws UserError when a group in security-group-ids does not exist, or is in another VPC than the machines */
export async function checkSecurityGroups({ aws, spec }: Context, vpcId: string): Promise<void> {
  const found = await fetchGroups(aws.ec2, spec.securityGroupIds)
  const faults = spec.securityGroupIds.flatMap((id) => {
    const group = found.find(({ GroupId }) => GroupId === id)
    if (!group) return `${id} does not exist in this region and account`
    return group.VpcId === vpcId ? [] : `${id} is in ${group.VpcId}, and the machines are in ${vpcId}`
  })
  if (faults.length)
    throw new UserError(`security-group-ids: ${faults.join('; ')}`, {
      code: 'security-group-unusable',
      hint: `Choose groups from aws ec2 describe-security-groups --filters Name=vpc-id,Values=${vpcId}. Nothing was changed.`,
    })
}
