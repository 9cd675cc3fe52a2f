import type { RunInstancesRequest } from '@aws-sdk/client-ec2'
import type { Image } from '../../world/image.ts'
import type { InstanceType } from '../../world/instance-type.ts'
import type { Subnet } from '../../world/network.ts'
import type { World } from '../../world/world.ts'
import { checkNestedOptions } from './check-nested-options.ts'
import { checkUserData, groupsFor, imageOf, profileFor, subnetFor, typeFor } from './launch-checks.ts'
import { checkMetadataKeys, specifiedTags } from './tags.ts'
import { type PlannedVolume, volumesFor } from './volume-plan.ts'

/** A validated launch request. */
export interface LaunchPlan {
  image: Image
  type: InstanceType
  subnet: Subnet
  groupIds: readonly string[]
  profileName: string | undefined
  spot: boolean
  volumes: readonly PlannedVolume[]
  /** By resource type: instance, volume, network-interface. */
  tags: Readonly<Partial<Record<string, Readonly<Record<string, string>>>>>
}

const TAGGABLE = ['instance', 'volume', 'network-interface', 'spot-instances-request']

/** Validates a launch request, except for capacity. @throws AwsFault */
export function planLaunch(world: World, input: RunInstancesRequest): LaunchPlan {
  checkNestedOptions(input)
  const nic = input.NetworkInterfaces?.[0]
  const image = imageOf(world, input.ImageId)
  const subnet = subnetFor(world, nic?.SubnetId ?? input.SubnetId, input.Placement?.AvailabilityZone)
  const type = typeFor(input.InstanceType, image, subnet.zone)
  const groupIds = groupsFor(
    world,
    subnet.vpcId,
    nic?.Groups ?? input.SecurityGroupIds ?? [],
    input.SecurityGroups,
  )
  checkUserData(input.UserData)
  const tags = specifiedTags(input.TagSpecifications, TAGGABLE)
  if (input.MetadataOptions?.InstanceMetadataTags === 'enabled') checkMetadataKeys(tags['instance'] ?? {})
  return {
    image,
    type,
    subnet,
    groupIds,
    tags,
    spot: input.InstanceMarketOptions?.MarketType === 'spot',
    profileName: profileFor(world, input.IamInstanceProfile),
    volumes: volumesFor(image, input.BlockDeviceMappings ?? []),
  }
}
