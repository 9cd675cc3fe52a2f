import type {
  _InstanceType,
  DescribeInstanceTypeOfferingsRequest,
  DescribeInstanceTypesRequest,
  InstanceTypeInfo,
} from '@aws-sdk/client-ec2'
import { AwsFault } from '../../wire/service.ts'
import { FREE_PLAN_TYPES, INSTANCE_TYPES, type InstanceType, isOffered } from '../../world/instance-type.ts'
import type { Cloud } from '../cloud.ts'
import { paginate } from '../paginate.ts'
import { applyFilters } from './filters.ts'

/** Instance types are identified by their names. */
const typeRecords = INSTANCE_TYPES.map((type) => ({ ...type, id: type.name }))

/** @throws AwsFault InvalidInstanceType */
export function describeInstanceTypes({ world }: Cloud, input: DescribeInstanceTypesRequest) {
  const names: readonly string[] = input.InstanceTypes ?? []
  const missing = names.filter((name) => !INSTANCE_TYPES.some((type) => type.name === name))
  if (missing.length > 0)
    throw new AwsFault(
      'InvalidInstanceType',
      `The following supplied instance types do not exist: [${missing.join(', ')}]`,
    )
  const selected = typeRecords.filter(({ name }) => names.length === 0 || names.includes(name))
  const found = applyFilters(world, selected, input.Filters, {
    'instance-type': ({ name }) => [name],
    'processor-info.supported-architecture': ({ architecture }) => [architecture],
    'current-generation': () => ['true'],
    'free-tier-eligible': ({ name }) => [String(FREE_PLAN_TYPES.includes(name))],
    'burstable-performance-supported': ({ burstable }) => [String(burstable)],
    'vcpu-info.default-vcpus': ({ cpus }) => [String(cpus)],
    'memory-info.size-in-mib': ({ memoryMib }) => [String(memoryMib)],
  })
  const page = paginate(found, input.MaxResults, input.NextToken)
  return { InstanceTypes: page.items.map(typeView), NextToken: page.next }
}

function typeView(type: InstanceType): InstanceTypeInfo {
  return {
    InstanceType: type.name as _InstanceType,
    CurrentGeneration: true,
    FreeTierEligible: FREE_PLAN_TYPES.includes(type.name),
    BareMetal: false,
    BurstablePerformanceSupported: type.burstable,
    Hypervisor: 'nitro',
    ProcessorInfo: { SupportedArchitectures: [type.architecture] },
    VCpuInfo: { DefaultVCpus: type.cpus },
    MemoryInfo: { SizeInMiB: type.memoryMib },
    NetworkInfo: {
      MaximumNetworkInterfaces: type.maxInterfaces,
      Ipv4AddressesPerInterface: type.addressesPerInterface,
      EnaSupport: 'required',
    },
    SupportedUsageClasses: ['on-demand', 'spot'],
    SupportedRootDeviceTypes: ['ebs'],
    SupportedVirtualizationTypes: ['hvm'],
  }
}

/** @throws AwsFault for another LocationType than the region or its zones */
export function describeInstanceTypeOfferings({ world }: Cloud, input: DescribeInstanceTypeOfferingsRequest) {
  const kind = input.LocationType ?? 'region'
  if (kind !== 'region' && kind !== 'availability-zone')
    throw new AwsFault('UnsupportedOperation', `the local cloud does not support the location type ${kind}`)
  const zones = world.network.zones.map(({ name }) => name)
  const offerings = INSTANCE_TYPES.flatMap((type) =>
    kind === 'region'
      ? [{ id: type.name, location: world.region }]
      : zones.filter((zone) => isOffered(type, zone)).map((location) => ({ id: type.name, location })),
  )
  const found = applyFilters(world, offerings, input.Filters, {
    'instance-type': ({ id }) => [id],
    location: ({ location }) => [location],
  })
  const page = paginate(found, input.MaxResults, input.NextToken)
  return {
    InstanceTypeOfferings: page.items.map(({ id, location }) => ({
      InstanceType: id as _InstanceType,
      Location: location,
      LocationType: kind,
    })),
    NextToken: page.next,
  }
}
