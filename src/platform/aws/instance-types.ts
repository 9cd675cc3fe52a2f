import {
  type EC2Client,
  type InstanceTypeInfo,
  paginateDescribeInstanceTypeOfferings,
  paginateDescribeInstanceTypes,
} from '@aws-sdk/client-ec2'
import type { TypeFacts } from '../../decisions/machines/machine-pools.ts'
import { architectureOf } from '../../settings/values/machine-image.ts'
import { optional } from './call-options.ts'
import { allPages } from './pages.ts'

/**
 * Describes instance types, by name. Types that the region does not have are missing.
 * @param onUnknownZones gets a failure to list the zones, which leaves them undefined
 */
export async function describeTypes(
  client: EC2Client,
  names: readonly string[],
  onUnknownZones: (error: unknown) => undefined = () => undefined,
): Promise<ReadonlyMap<string, TypeFacts>> {
  // With a filter, since EC2 rejects a list of names if one of them does not exist.
  const Filters = [{ Name: 'instance-type', Values: [...new Set(names)] }]
  const inZones = { LocationType: 'availability-zone', Filters } as const
  const [offers, types] = await Promise.all([
    allPages(
      paginateDescribeInstanceTypeOfferings({ client: optional(client) }, inZones),
      'InstanceTypeOfferings',
    ).catch(onUnknownZones),
    allPages(paginateDescribeInstanceTypes({ client }, { Filters }), 'InstanceTypes'),
  ])
  return new Map(
    types.map((type) => [
      type.InstanceType ?? '',
      {
        architecture: supportedArchitecture(type),
        spot: type.SupportedUsageClasses?.includes('spot') ?? false,
        zones: offers
          ?.filter((one) => one.InstanceType === type.InstanceType)
          .map((one) => one.Location ?? ''),
      },
    ]),
  )
}

const supportedArchitecture = ({ ProcessorInfo }: InstanceTypeInfo) =>
  (ProcessorInfo?.SupportedArchitectures ?? []).map(architectureOf).find((name) => name !== undefined)
