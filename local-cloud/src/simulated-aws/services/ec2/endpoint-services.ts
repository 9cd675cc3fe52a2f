import type { DescribeVpcEndpointServicesRequest } from '@aws-sdk/client-ec2'
import { AwsFault } from '../../wire/service.ts'
import { shortHash } from '../../world/ids.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { applyFilters } from './filters.ts'

interface EndpointService {
  id: string
  name: string
  kind: 'Interface' | 'Gateway'
  zones: string[]
}

const INTERFACES = ['ec2', 'ec2messages', 'elasticloadbalancing', 'ssm', 'ssmmessages', 'sts']

/** The AWS services with VPC endpoints that are relevant for a cluster. */
const servicesOf = ({ region, network }: World): EndpointService[] => {
  const service = (short: string, kind: EndpointService['kind']) => {
    const name = `com.amazonaws.${region}.${short}`
    const zones = network.zones.flatMap((zone) => (zone.withoutEndpoints?.includes(short) ? [] : zone.name))
    return { id: `vpce-svc-0${shortHash(name, 16)}`, name, kind, zones }
  }
  return [...INTERFACES.map((short) => service(short, 'Interface')), service('s3', 'Gateway')]
}

/** @throws AwsFault InvalidServiceName */
export function serviceNamed(world: World, name: string | undefined): EndpointService {
  const service = servicesOf(world).find((one) => one.name === name)
  if (service) return service
  throw new AwsFault('InvalidServiceName', `The Vpc Endpoint Service '${name}' does not exist`)
}

/** Id of a service's prefix list, the destination of routes to its gateway endpoints. */
export const prefixListOf = (service: string) => `pl-${shortHash(service, 8)}`

export function describeVpcEndpointServices({ world }: Cloud, input: DescribeVpcEndpointServicesRequest) {
  const named = input.ServiceNames?.length
    ? input.ServiceNames.map((name) => serviceNamed(world, name))
    : servicesOf(world)
  const found = applyFilters(world, named, input.Filters, {
    'service-name': ({ name }) => [name],
    'service-type': ({ kind }) => [kind],
    owner: () => ['amazon'],
  })
  return {
    ServiceNames: found.map(({ name }) => name),
    ServiceDetails: found.map(({ id, name, kind, zones }) => ({
      ServiceId: id,
      ServiceName: name,
      ServiceType: [{ ServiceType: kind }],
      AvailabilityZones: zones,
      Owner: 'amazon',
      AcceptanceRequired: false,
      ManagesVpcEndpoints: false,
      VpcEndpointPolicySupported: true,
    })),
  }
}
