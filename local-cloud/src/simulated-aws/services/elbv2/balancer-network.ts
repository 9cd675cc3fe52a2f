import type { CreateLoadBalancerInput } from '@aws-sdk/client-elastic-load-balancing-v2'
import { AwsFault } from '../../wire/service.ts'
import { newId } from '../../world/ids.ts'
import type { BalancerNode } from '../../world/load-balancer.ts'
import type { Subnet } from '../../world/network.ts'
import { macOf } from '../../world/network-interface.ts'
import type { World } from '../../world/world.ts'
import { allocatePrivateIp } from '../ec2/launch.ts'
import { freeAddressesIn } from '../ec2/subnets.ts'

/** Reads the subnets of a load balancer, at most one per zone, from Subnets or SubnetMappings. @throws AwsFault SubnetNotFound, InvalidSubnet, ValidationError */
export function subnetsFor(
  world: World,
  input: Pick<CreateLoadBalancerInput, 'Subnets' | 'SubnetMappings' | 'Scheme'>,
): Subnet[] {
  const fromMappings = (input.SubnetMappings ?? []).map(({ SubnetId, PrivateIPv4Address: _, ...rest }) => {
    if (Object.values(rest).some((value) => value !== undefined))
      throw new AwsFault(
        'UnsupportedOperation',
        `the local cloud does not support ${Object.keys(rest)} of a SubnetMapping`,
      )
    return SubnetId ?? ''
  })
  const ids = [...(input.Subnets ?? []), ...fromMappings]
  if (ids.length === 0) throw new AwsFault('ValidationError', 'At least one subnet must be specified')
  const subnets = ids.map((id) => {
    const subnet = world.network.subnets.get(id)
    if (!subnet) throw new AwsFault('SubnetNotFound', `The subnet ID '${id}' does not exist`)
    return subnet
  })
  if (new Set(subnets.map(({ zone }) => zone)).size < subnets.length)
    throw new AwsFault(
      'InvalidConfigurationRequest',
      'A load balancer cannot be attached to multiple subnets in the same Availability Zone',
    )
  checkZones(world, subnets)
  checkNetwork(world, subnets, input.Scheme)
  return subnets
}

/**
 * The message is from earlier editions of the Network Load Balancers guide ("Availability Zones"), and names one zone. Its code is not documented.
 * @throws AwsFault ValidationError
 */
function checkZones({ network }: World, subnets: readonly Subnet[]): void {
  const constrained = network.zones.filter(({ isConstrained }) => isConstrained).map(({ name }) => name)
  const zone = subnets.find((subnet) => constrained.includes(subnet.zone))?.zone
  if (zone)
    throw new AwsFault('ValidationError', `Load balancers with type 'network' are not supported in ${zone}`)
}

/** @throws AwsFault InvalidConfigurationRequest, InvalidSubnet */
function checkNetwork(
  { network }: World,
  subnets: readonly Subnet[],
  scheme: CreateLoadBalancerInput['Scheme'] = 'internet-facing',
): void {
  const [vpcId, ...others] = new Set(subnets.map((subnet) => subnet.vpcId))
  if (others.length > 0)
    throw new AwsFault('InvalidConfigurationRequest', 'All subnets must belong to the same VPC')
  if (scheme === 'internet-facing' && ![...network.gateways.values()].some((one) => one.vpcId === vpcId))
    throw new AwsFault('InvalidSubnet', `VPC ${vpcId} has no internet gateway`)
}

/** ELB's message, from kubernetes-sigs/aws-load-balancer-controller#1233. @throws AwsFault InvalidSubnet */
export function checkFreeAddresses(world: World, subnets: readonly Subnet[]): void {
  const full = subnets.find((subnet) => freeAddressesIn(world, subnet) < 8)
  if (full)
    throw new AwsFault(
      'InvalidSubnet',
      `Not enough IP space available in ${full.id}. ELB requires at least 8 free IP addresses in each subnet.`,
    )
}

/** Creates the load balancer's network interface in a zone. */
export function attach(
  world: World,
  { id: subnetId, zone, chosen }: Subnet & { chosen?: string | undefined },
  balancerArn: string,
  description: string,
  groupIds: readonly string[],
): BalancerNode {
  const address = allocatePrivateIp(world, subnetId, chosen)
  const interfaceId = newId('eni')
  world.interfaces.set(interfaceId, {
    id: interfaceId,
    subnetId,
    zone,
    privateIp: address,
    mac: macOf(address),
    description,
    groupIds,
    instanceId: undefined,
    balancerArn,
  })
  return { zone, subnetId, address, interfaceId }
}
