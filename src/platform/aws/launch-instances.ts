import {
  type _InstanceType,
  type EC2Client,
  type InstanceMarketOptionsRequest,
  RunInstancesCommand,
  type RunInstancesCommandInput,
} from '@aws-sdk/client-ec2'
import type { CapacityType } from '../../decisions/machines/capacity-options.ts'
import type { Disk } from '../../decisions/machines/disks.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { withCallOptions } from './call-options.ts'
import { diskMapping } from './disk-mapping.ts'
import { type TaggedInstance, toInstance } from './instances.ts'
import { tagList } from './tag-list.ts'

export interface Launch {
  readonly clientToken: string
  readonly count: number
  /** If there is capacity for at least this many, that many are launched; otherwise none. */
  readonly minCount: number
  readonly capacityType: CapacityType
  readonly imageId: string
  /** All disks of the image. One that is left out gets the image's settings, and may remain after the machine is deleted. */
  readonly disks: readonly Disk[]
  readonly hopLimit: number
  readonly instanceType: string
  readonly subnetId: string
  /** Only valid when launching one machine. Default: EC2 chooses. */
  readonly privateIp?: string
  readonly securityGroupIds: readonly string[]
  readonly instanceProfile: string
  readonly userData: string
  /** Whether a shutdown stops the machine instead of terminating it. Spot instances don't support that. */
  readonly stopsOnShutdown?: boolean
  readonly tags: Tags
}

/** Launches as many machines as there is capacity for. With the same token and settings, a repeated call returns the same machines. */
export async function launchInstances(
  ec2: EC2Client,
  launch: Launch,
  signal?: AbortSignal,
): Promise<TaggedInstance[]> {
  const command = new RunInstancesCommand(launchRequest(launch))
  const { Instances = [] } = await withCallOptions(ec2, { signal }).send(command)
  return Instances.map(toInstance)
}

// A persistent request would launch a replacement for a reclaimed or terminated instance.
const ONE_TIME_SPOT = {
  MarketType: 'spot',
  SpotOptions: { SpotInstanceType: 'one-time', InstanceInterruptionBehavior: 'terminate' },
} as const satisfies InstanceMarketOptionsRequest

const TAGGED = ['instance', 'volume', 'network-interface'] as const

/** The parameters of RunInstances. */
export function launchRequest(launch: Launch): RunInstancesCommandInput {
  const spot = launch.capacityType === 'spot'
  const Tags = tagList(launch.tags)
  return {
    ClientToken: launch.clientToken,
    MinCount: launch.minCount,
    MaxCount: launch.count,
    ImageId: launch.imageId,
    InstanceType: launch.instanceType as _InstanceType,
    SubnetId: launch.subnetId,
    ...(launch.privateIp ? { PrivateIpAddress: launch.privateIp } : {}),
    SecurityGroupIds: [...launch.securityGroupIds],
    IamInstanceProfile: { Name: launch.instanceProfile },
    UserData: Buffer.from(launch.userData).toString('base64'),
    InstanceInitiatedShutdownBehavior: launch.stopsOnShutdown ? 'stop' : 'terminate',
    ...(spot ? { InstanceMarketOptions: ONE_TIME_SPOT } : {}),
    // With one hop, pods outside the host network can't get the credentials of the node's role.
    MetadataOptions: {
      HttpTokens: 'required',
      HttpEndpoint: 'enabled',
      HttpPutResponseHopLimit: launch.hopLimit,
    },
    BlockDeviceMappings: launch.disks.map(diskMapping),
    TagSpecifications: [...TAGGED, ...(spot ? (['spot-instances-request'] as const) : [])].map(
      (ResourceType) => ({
        ResourceType,
        Tags,
      }),
    ),
  }
}
