import type { RunInstancesRequest } from '@aws-sdk/client-ec2'
import { toAddress, toNumber } from '../../../machines/ipv4.ts'
import { AwsFault } from '../../wire/service.ts'
import { isUsable, nextAddress } from '../../world/addresses.ts'
import { newId } from '../../world/ids.ts'
import type { Instance } from '../../world/instance.ts'
import { referenceTo } from '../../world/instance.ts'
import type { Subnet } from '../../world/network.ts'
import { macOf } from '../../world/network-interface.ts'
import type { World } from '../../world/world.ts'
import { chosenAddress } from './check-nested-options.ts'
import type { LaunchPlan } from './launch-plan.ts'
import { addTags } from './tags.ts'

/** The slowest registration reported: six minutes late (DataDog/stratus-red-team issue 108). */
const SLOW_REGISTRATION_SECONDS = 360
/** RFC 2544's benchmarking range: never routed, so these can't be confused with real public addresses. */
const PUBLIC_BASE = toNumber('198.18.0.0')

/**
 * Adds an instance with its network interface and volumes to the world.
 * @throws AwsFault InsufficientFreeAddressesInSubnet
 */
export function recordLaunch(
  world: World,
  plan: LaunchPlan,
  input: RunInstancesRequest,
  reservation: { id: string; index: number },
): Instance {
  const privateIp = allocatePrivateIp(world, plan.subnet.id, chosenAddress(input))
  const id = newId('i')
  const interfaceId = newId('eni')
  world.interfaces.set(interfaceId, {
    id: interfaceId,
    subnetId: plan.subnet.id,
    zone: plan.subnet.zone,
    privateIp,
    mac: macOf(privateIp),
    description: input.NetworkInterfaces?.[0]?.Description ?? '',
    groupIds: plan.groupIds,
    instanceId: id,
    balancerArn: undefined,
  })
  addTags(world, interfaceId, plan.tags['network-interface'] ?? {})
  recordVolumes(world, plan, id)
  const instance = newInstance(world, plan, input, { id, interfaceId, privateIp, reservation })
  world.instances.set(id, instance)
  addTags(world, id, plan.tags['instance'] ?? {})
  return instance
}

/** Messages from aws/aws-cli#7178 and JamesWoolfenden/terraform-aws-cassandra#18. @throws AwsFault */
function checkAddress(subnet: Subnet, used: ReadonlySet<string>, address: string): string {
  if (!isUsable(subnet, address))
    throw new AwsFault(
      'InvalidParameterValue',
      `Address ${address} does not fall within the subnet's address range`,
    )
  if (used.has(address)) throw new AwsFault('InvalidIPAddress.InUse', `Address ${address} is in use.`)
  return address
}

/** Allocates the chosen address of a subnet, or the next free one. @throws AwsFault InsufficientFreeAddressesInSubnet, InvalidIPAddress.InUse */
export function allocatePrivateIp(world: World, subnetId: string, chosen?: string): string {
  const subnet = world.network.subnets.get(subnetId)
  const inSubnet = [...world.interfaces.values()].filter((one) => one.subnetId === subnetId)
  const used = new Set(inSubnet.map(({ privateIp }) => privateIp))
  if (subnet && chosen) return checkAddress(subnet, used, chosen)
  const address = subnet && nextAddress(subnet, used, world.lastAddresses.get(subnetId))
  if (address === undefined)
    throw new AwsFault(
      'InsufficientFreeAddressesInSubnet',
      `There are not enough free addresses in subnet '${subnetId}' to satisfy the requested number of instances.`,
    )
  world.lastAddresses.set(subnetId, address)
  return address
}

function recordVolumes(world: World, plan: LaunchPlan, instanceId: string): void {
  for (const volume of plan.volumes) {
    const id = newId('vol')
    world.volumes.set(id, {
      ...volume,
      id,
      zone: plan.subnet.zone,
      instanceId,
      createdAt: world.clock.now(),
    })
    addTags(world, id, plan.tags['volume'] ?? {})
  }
}

interface Identity {
  id: string
  interfaceId: string
  privateIp: string
  reservation: { id: string; index: number }
}

function newInstance(
  world: World,
  { image, type, subnet, profileName, spot }: LaunchPlan,
  input: RunInstancesRequest,
  { id, interfaceId, privateIp, reservation }: Identity,
): Instance {
  const now = world.clock.now()
  const impaired = world.faults.triggers('never-registers')
  const slow = world.faults.triggers('slow-registration') ? SLOW_REGISTRATION_SECONDS : 0
  return {
    id,
    interfaceId,
    privateIp,
    impaired,
    profileName,
    profile: referenceTo(world, profileName),
    reservationId: reservation.id,
    launchIndex: reservation.index,
    imageId: image.id,
    rootDevice: image.rootDevice,
    type: type.name,
    architecture: type.architecture,
    spotRequestId: spot ? newId('sir') : undefined,
    zone: subnet.zone,
    subnetId: subnet.id,
    publicIp:
      (input.NetworkInterfaces?.[0]?.AssociatePublicIpAddress ?? subnet.publicAddresses)
        ? toAddress(PUBLIC_BASE + (toNumber(privateIp) % 2 ** 16))
        : undefined,
    userData: input.UserData,
    clientToken: input.ClientToken,
    state: 'pending',
    reason: undefined,
    launchedAt: now,
    shutdownBehavior: input.InstanceInitiatedShutdownBehavior === 'terminate' ? 'terminate' : 'stop',
    terminationProtected: input.DisableApiTermination ?? false,
    sourceDestCheck: true,
    httpTokens: input.MetadataOptions?.HttpTokens === 'optional' ? 'optional' : 'required',
    hopLimit: input.MetadataOptions?.HttpPutResponseHopLimit ?? 2,
    metadataTags: input.MetadataOptions?.InstanceMetadataTags === 'enabled',
    registersAfter: now + (slow * 1000) / world.speed,
  }
}
