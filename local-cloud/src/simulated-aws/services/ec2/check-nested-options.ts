import type { RunInstancesRequest } from '@aws-sdk/client-ec2'
import { AwsFault } from '../../wire/service.ts'

/** Supported members of a launch's structured parameters. Others are rejected, because they would have no effect. */
const KNOWN = {
  Placement: ['AvailabilityZone'],
  MetadataOptions: ['HttpTokens', 'HttpEndpoint', 'HttpPutResponseHopLimit', 'InstanceMetadataTags'],
  NetworkInterfaces: [
    'AssociatePublicIpAddress',
    'DeleteOnTermination',
    'Description',
    'DeviceIndex',
    'Groups',
    'PrivateIpAddress',
    'SubnetId',
  ],
  InstanceMarketOptions: ['MarketType', 'SpotOptions'],
  SpotOptions: ['InstanceInterruptionBehavior', 'SpotInstanceType'],
  BlockDeviceMappings: ['DeviceName', 'Ebs'],
  Ebs: ['DeleteOnTermination', 'Encrypted', 'Iops', 'Throughput', 'VolumeSize', 'VolumeType'],
} as const

/** @throws AwsFault naming an unsupported option */
export function checkNestedOptions(input: RunInstancesRequest): void {
  checkMembers('Placement', input.Placement)
  checkMembers('MetadataOptions', input.MetadataOptions)
  checkMarketOptions(input)
  for (const mapping of input.BlockDeviceMappings ?? []) {
    checkMembers('BlockDeviceMappings', mapping)
    checkMembers('Ebs', mapping.Ebs)
  }
  if (input.MetadataOptions?.HttpEndpoint === 'disabled')
    throw new AwsFault('UnsupportedOperation', 'the local cloud can’t disable instance metadata')
  checkNetworkInterfaces(input)
  // "You cannot specify this option if you're launching more than one instance in the request" (API reference).
  if (chosenAddress(input) && (input.MaxCount ?? 1) > 1)
    throw new AwsFault(
      'InvalidParameterCombination',
      'A private IP address can be specified for one instance only',
    )
}

export const chosenAddress = (input: RunInstancesRequest): string | undefined =>
  input.NetworkInterfaces?.[0]?.PrivateIpAddress ?? input.PrivateIpAddress

/** Only one-time spot requests are supported. */
function checkMarketOptions({ InstanceMarketOptions: options }: RunInstancesRequest): void {
  checkMembers('InstanceMarketOptions', options)
  checkMembers('SpotOptions', options?.SpotOptions)
  if (options && options.MarketType !== 'spot')
    throw new AwsFault('UnsupportedOperation', 'the local cloud supports only the market type spot')
  if (options?.SpotOptions?.SpotInstanceType === 'persistent')
    throw new AwsFault('UnsupportedOperation', 'the local cloud does not support persistent spot requests')
}

function checkMembers(name: keyof typeof KNOWN, members: object | undefined): void {
  const known: readonly string[] = KNOWN[name]
  const other = Object.entries(members ?? {}).find(
    ([key, value]) => value !== undefined && !known.includes(key),
  )
  if (other)
    throw new AwsFault(
      'UnsupportedOperation',
      `the local cloud does not support ${name}.${other[0]} of RunInstances`,
    )
}

function checkNetworkInterfaces(input: RunInstancesRequest): void {
  const [first, ...more] = input.NetworkInterfaces ?? []
  if (!first) return
  checkMembers('NetworkInterfaces', first)
  if (more.length > 0 || (first.DeviceIndex ?? 0) !== 0)
    throw new AwsFault(
      'UnsupportedOperation',
      'the local cloud supports only one network interface per instance',
    )
  if (input.SubnetId ?? input.SecurityGroupIds?.length ?? input.SecurityGroups?.length)
    throw new AwsFault(
      'InvalidParameterCombination',
      'Network interfaces and an instance-level subnet ID or security groups may not be specified on the same request',
    )
}
