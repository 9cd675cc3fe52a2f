import { shortHash } from './ids.ts'

export interface Zone {
  name: string
  id: string
  /** Has no network load balancers. */
  isConstrained?: boolean
  /** Services that have no interface endpoints there, such as `ssmmessages`. */
  withoutEndpoints?: readonly string[]
}

export interface Vpc {
  id: string
  cidr: string
  isDefault: boolean
  defaultGroupId: string
  dnsSupport: boolean
  dnsHostnames: boolean
  /** If another VPC had its range first: the /16 by which the router knows it, such as `10.255`. */
  routedPrefix?: string | undefined
}

export interface Subnet {
  id: string
  vpcId: string
  zone: string
  zoneId: string
  cidr: string
  /** The default subnet of its zone, used for launches that specify only a zone. */
  isDefault: boolean
  /** Whether machines get a public address by default. */
  publicAddresses: boolean
}

/** A route of a route table. The gateway `local` is the VPC itself. */
export interface Route {
  destination: string
  gatewayId: string
}

export interface RouteTable {
  id: string
  vpcId: string
  /** The main route table, used by all subnets without an explicit association. */
  main: boolean
  /** Association id → subnet id. */
  associations: ReadonlyMap<string, string>
  routes: readonly Route[]
}

export interface InternetGateway {
  id: string
  /** Undefined while it is detached. */
  vpcId: string | undefined
}

/** A VPC endpoint for an AWS service. */
export interface Endpoint {
  id: string
  vpcId: string
  kind: 'Interface' | 'Gateway'
  /** `com.amazonaws.eu-west-1.ssm` */
  service: string
  privateDns: boolean
  subnetIds: readonly string[]
  groupIds: readonly string[]
  routeTableIds: readonly string[]
  interfaceIds: readonly string[]
  state: 'pending' | 'available' | 'deleting'
  /** Milliseconds since the epoch. */
  createdAt: number
}

/** The networks of an account's region. */
export interface Network {
  zones: readonly Zone[]
  vpcs: Map<string, Vpc>
  subnets: Map<string, Subnet>
  routeTables: Map<string, RouteTable>
  gateways: Map<string, InternetGateway>
  endpoints: Map<string, Endpoint>
}

const ZONE_LETTERS = ['a', 'b', 'c']

/** The network of every new account: a default VPC with a /20 in each zone, one route table, one internet gateway. */
export function defaultNetwork(account: string, region: string, vpcPrefix = '172.31'): Network {
  const id = (prefix: string, name: string) => `${prefix}-0${shortHash(`${account}/${region}/${name}`, 16)}`
  const zones = ZONE_LETTERS.map((letter, index) => ({
    name: `${region}${letter}`,
    id: `${shortRegion(region)}-az${index + 1}`,
  }))
  const vpc = newVpc(id('vpc', 'default'), `${vpcPrefix}.0.0/16`, id('sg', 'default'))
  const gateway = { id: id('igw', 'main'), vpcId: vpc.id }
  const table = mainTable(id('rtb', 'main'), vpc)
  const subnets = zones.map(
    (zone, index): Subnet => ({
      id: id('subnet', ZONE_LETTERS[index] ?? ''),
      vpcId: vpc.id,
      zone: zone.name,
      zoneId: zone.id,
      cidr: `${vpcPrefix}.${index * 16}.0/20`,
      isDefault: true,
      publicAddresses: true,
    }),
  )
  const routes = [...table.routes, { destination: '0.0.0.0/0', gatewayId: gateway.id }]
  return {
    zones,
    vpcs: new Map([[vpc.id, { ...vpc, isDefault: true, dnsHostnames: true }]]),
    subnets: new Map(subnets.map((subnet) => [subnet.id, subnet])),
    routeTables: new Map([[table.id, { ...table, routes }]]),
    gateways: new Map([[gateway.id, gateway]]),
    endpoints: new Map(),
  }
}

/** A VPC with the defaults of CreateVpc: DNS host names are disabled. */
export const newVpc = (id: string, cidr: string, defaultGroupId: string): Vpc => ({
  id,
  cidr,
  defaultGroupId,
  isDefault: false,
  dnsSupport: true,
  dnsHostnames: false,
})

/** The main route table of a new VPC. */
export const mainTable = (id: string, { id: vpcId, cidr }: Vpc): RouteTable => ({
  id,
  vpcId,
  main: true,
  associations: new Map(),
  routes: [{ destination: cidr, gatewayId: 'local' }],
})

/** eu-west-1 → euw1, as in zone ids. */
function shortRegion(region: string): string {
  const [area = '', direction = '', number = ''] = region.split('-')
  return `${area}${direction.replace(/^(north|south)(east|west)$/, '$1 $2').replace(/(\w)\w*\s?/g, '$1')}${number}`
}

export const defaultVpc = ({ vpcs }: Network): Vpc | undefined =>
  [...vpcs.values()].find(({ isDefault }) => isDefault)

/** The route table of a subnet: its own, or the VPC's main one. */
export function tableOf({ routeTables }: Network, subnet: Subnet): RouteTable | undefined {
  const tables = [...routeTables.values()].filter(({ vpcId }) => vpcId === subnet.vpcId)
  const own = tables.find(({ associations }) => [...associations.values()].includes(subnet.id))
  return own ?? tables.find(({ main }) => main)
}
