import { expect, test } from '@jest/globals'
import { errorCode, eventually, startCloud } from './start-cloud.ts'

type Cloud = ReturnType<typeof startCloud>
const fine = 'nothing: it succeeded'

const ec2 = (cloud: Cloud, operation: string, input: object = {}) => cloud.call('ec2', operation, input)

async function makeVpc(cloud: Cloud, CidrBlock = '10.40.0.0/16'): Promise<string> {
  const { Vpc: vpc } = await ec2(cloud, 'CreateVpc', { CidrBlock })
  return vpc.VpcId
}

const makeSubnet = async (cloud: Cloud, VpcId: string, CidrBlock = '10.40.0.0/20'): Promise<string> =>
  (await ec2(cloud, 'CreateSubnet', { VpcId, CidrBlock, AvailabilityZone: 'eu-west-1b' })).Subnet.SubnetId

/** Creates a VPC with one public subnet, and returns the ids of all its parts. */
async function publicVpc(cloud: Cloud) {
  const VpcId = await makeVpc(cloud)
  const SubnetId = await makeSubnet(cloud, VpcId)
  const { InternetGateway: created } = await ec2(cloud, 'CreateInternetGateway')
  const { InternetGatewayId } = created
  await ec2(cloud, 'AttachInternetGateway', { InternetGatewayId, VpcId })
  const { RouteTable: table } = await ec2(cloud, 'CreateRouteTable', { VpcId })
  const { RouteTableId } = table
  await ec2(cloud, 'CreateRoute', {
    RouteTableId,
    DestinationCidrBlock: '0.0.0.0/0',
    GatewayId: InternetGatewayId,
  })
  await ec2(cloud, 'AssociateRouteTable', { RouteTableId, SubnetId })
  await ec2(cloud, 'ModifySubnetAttribute', { SubnetId, MapPublicIpOnLaunch: { Value: true } })
  return { VpcId, SubnetId, InternetGatewayId, RouteTableId }
}

test('the resources of a VPC must be deleted in order', async () => {
  const cloud = startCloud()
  const { VpcId, SubnetId, InternetGatewayId, RouteTableId } = await publicVpc(cloud)
  const id = await cloud.launchOne({ SubnetId })
  const remove = (operation: string, input: object) => errorCode(ec2(cloud, operation, input))
  const detach = () => remove('DetachInternetGateway', { InternetGatewayId, VpcId })
  expect(await detach()).toBe('DependencyViolation')
  expect(await remove('DeleteSubnet', { SubnetId })).toBe('DependencyViolation')
  expect(await remove('DeleteRouteTable', { RouteTableId })).toBe('DependencyViolation')
  expect(await remove('DeleteVpc', { VpcId })).toBe('DependencyViolation')
  await ec2(cloud, 'TerminateInstances', { InstanceIds: [id] })
  await eventually(
    () => remove('DeleteSubnet', { SubnetId }),
    (code) => code === fine,
  )
  expect(await remove('DeleteInternetGateway', { InternetGatewayId })).toBe('DependencyViolation')
  expect(await remove('DeleteVpc', { VpcId })).toBe('DependencyViolation')
  expect([await detach(), await detach()]).toEqual([fine, 'Gateway.NotAttached'])
  expect(await remove('DeleteInternetGateway', { InternetGatewayId })).toBe(fine)
  expect(await remove('DeleteRouteTable', { RouteTableId })).toBe(fine)
  expect([await remove('DeleteVpc', { VpcId }), await remove('DeleteVpc', { VpcId })]).toEqual([
    fine,
    'InvalidVpcID.NotFound',
  ])
  expect([...cloud.world.securityGroups.values()].map(({ name }) => name)).toEqual(['default'])
})

test('machines get a public address if their subnet says so, and group names are unique per VPC', async () => {
  const cloud = startCloud()
  const { VpcId, SubnetId } = await publicVpc(cloud)
  const hidden = await makeSubnet(cloud, VpcId, '10.40.16.0/20')
  const group = { GroupName: 'nodes', Description: 'd' }
  const { GroupId } = await ec2(cloud, 'CreateSecurityGroup', { ...group, VpcId })
  expect(await errorCode(ec2(cloud, 'CreateSecurityGroup', group))).toBe(fine)
  const addressOf = async (subnet: string) => {
    const InstanceIds = [await cloud.launchOne({ SubnetId: subnet, SecurityGroupIds: [GroupId] })]
    const { Reservations: found } = await ec2(cloud, 'DescribeInstances', { InstanceIds })
    return [found[0].Instances[0].PrivateIpAddress, Boolean(found[0].Instances[0].PublicIpAddress)]
  }
  expect([await addressOf(SubnetId), await addressOf(hidden)]).toEqual([
    ['10.40.0.4', true],
    ['10.40.16.4', false],
  ])
  expect(await errorCode(cloud.launch({ SecurityGroupIds: [GroupId] }))).toBe('InvalidParameter')
})

test.each([
  ['a VPC beyond /16', 'CreateVpc', { CidrBlock: '10.0.0.0/8' }, 'InvalidVpc.Range'],
  ['a VPC that is no range', 'CreateVpc', { CidrBlock: '10.0.0.1/16' }, 'InvalidVpc.Range'],
  ['a subnet outside its VPC', 'CreateSubnet', { CidrBlock: '10.41.0.0/20' }, 'InvalidSubnet.Range'],
  ['a subnet below /28', 'CreateSubnet', { CidrBlock: '10.40.0.0/29' }, 'InvalidSubnet.Range'],
  ['a subnet on another one', 'CreateSubnet', { CidrBlock: '10.40.8.0/24' }, 'InvalidSubnet.Conflict'],
  [
    'a zone that is not there',
    'CreateSubnet',
    { CidrBlock: '10.40.32.0/20', AvailabilityZone: 'eu-west-1z' },
    'InvalidParameterValue',
  ],
  ['a second gateway', 'AttachInternetGateway', {}, 'InvalidParameterValue'],
  ['a second table for a subnet', 'AssociateRouteTable', {}, 'Resource.AlreadyAssociated'],
  ['the main table’s end', 'DeleteRouteTable', { main: true }, 'DependencyViolation'],
])('%s is rejected', async (_, operation, more, code) => {
  const cloud = startCloud()
  const ids = await publicVpc(cloud)
  const main = [...cloud.world.network.routeTables.values()].find(
    (table) => table.main && table.vpcId === ids.VpcId,
  )
  const { InternetGateway: other } = await ec2(cloud, 'CreateInternetGateway')
  const inputs: Record<string, object> = {
    CreateVpc: {},
    CreateSubnet: { VpcId: ids.VpcId },
    AttachInternetGateway: { VpcId: ids.VpcId, InternetGatewayId: other.InternetGatewayId },
    AssociateRouteTable: { RouteTableId: main?.id, SubnetId: ids.SubnetId },
    DeleteRouteTable: { RouteTableId: main?.id },
  }
  const { main: __, ...input } = more as { main?: boolean }
  expect(await errorCode(ec2(cloud, operation, { ...inputs[operation], ...input }))).toBe(code)
})

test('an account can have five VPCs by default', async () => {
  const cloud = startCloud()
  for (const second of [1, 2, 3, 4]) await makeVpc(cloud, `10.${second}.0.0/16`)
  expect(await errorCode(makeVpc(cloud, '10.5.0.0/16'))).toBe('VpcLimitExceeded')
  cloud.world.quotas.set('L-F678F1CE', 6)
  expect(await errorCode(makeVpc(cloud, '10.5.0.0/16'))).toBe(fine)
})

const endpointOf = (VpcId: string, SubnetIds: string[], more: object = {}) => ({
  VpcEndpointType: 'Interface',
  ServiceName: 'com.amazonaws.eu-west-1.ssm',
  VpcId,
  SubnetIds,
  PrivateDnsEnabled: true,
  ...more,
})

test('an interface endpoint needs DNS in the VPC, uses addresses, and blocks deleting its subnet for a while', async () => {
  const cloud = startCloud()
  const { VpcId, SubnetId } = await publicVpc(cloud)
  const make = (more?: object) => ec2(cloud, 'CreateVpcEndpoint', endpointOf(VpcId, [SubnetId], more))
  expect(await errorCode(make())).toBe('InvalidParameter')
  await ec2(cloud, 'ModifyVpcAttribute', { VpcId, EnableDnsHostnames: { Value: true } })
  const { VpcEndpoint: created } = await make({ ClientToken: 'one' })
  expect(created).toMatchObject({ State: 'pending', PrivateDnsEnabled: true })
  expect((await make({ ClientToken: 'one' })).VpcEndpoint.VpcEndpointId).toBe(created.VpcEndpointId)
  expect(await errorCode(make({ ClientToken: 'one', PrivateDnsEnabled: false }))).toBe(
    'IdempotentParameterMismatch',
  )
  expect(await errorCode(make({ ClientToken: 'two' }))).toBe('InvalidParameter')
  expect(await errorCode(make({ ServiceName: 'com.amazonaws.eu-west-1.smm' }))).toBe('InvalidServiceName')
  const VpcEndpointIds = [created.VpcEndpointId]
  await eventually(
    () => ec2(cloud, 'DescribeVpcEndpoints', { VpcEndpointIds }),
    ({ VpcEndpoints: [one] }) => one.State === 'available',
  )
  await ec2(cloud, 'DeleteVpcEndpoints', { VpcEndpointIds })
  expect(await errorCode(ec2(cloud, 'DeleteSubnet', { SubnetId }))).toBe('DependencyViolation')
  await eventually(
    () => errorCode(ec2(cloud, 'DeleteSubnet', { SubnetId })),
    (code) => code === fine,
  )
  expect((await ec2(cloud, 'DeleteVpcEndpoints', { VpcEndpointIds })).Unsuccessful).toMatchObject([
    { Error: { Code: 'InvalidVpcEndpoint.NotFound' } },
  ])
})

test('a machine in a private subnet reaches its VPC, and what the endpoints give', async () => {
  const cloud = startCloud()
  const VpcId = await makeVpc(cloud)
  const SubnetId = await makeSubnet(cloud, VpcId)
  await ec2(cloud, 'ModifyVpcAttribute', { VpcId, EnableDnsHostnames: { Value: true } })
  await cloud.launchOne({ SubnetId })
  const reached = () =>
    cloud.ether.limits.flatMap(({ from, rules }) => [from, ...rules.map(({ to }) => to)]).join(' ')
  expect(reached()).toBe('10.40.0.4 10.40.0.0/16')
  const [table] = [...cloud.world.network.routeTables.values()].filter(({ vpcId }) => vpcId === VpcId)
  const ServiceName = 'com.amazonaws.eu-west-1.s3'
  const { VpcEndpoint: s3 } = await ec2(cloud, 'CreateVpcEndpoint', {
    VpcId,
    ServiceName,
    RouteTableIds: [table?.id],
  })
  expect(reached()).toBe('10.40.0.4 169.254.169.249 10.40.0.0/16')
  for (const service of ['ssm', 'ssmmessages'])
    await ec2(
      cloud,
      'CreateVpcEndpoint',
      endpointOf(VpcId, [SubnetId], { ServiceName: `com.amazonaws.eu-west-1.${service}` }),
    )
  await eventually(
    async () => reached(),
    (now) => now === '10.40.0.4 169.254.169.251 169.254.169.249 10.40.0.0/16',
  )
  await ec2(cloud, 'DeleteVpcEndpoints', { VpcEndpointIds: [s3.VpcEndpointId] })
  expect(reached()).toBe('10.40.0.4 169.254.169.251 10.40.0.0/16')
})

test('a gateway endpoint has a route as long as it exists', async () => {
  const cloud = startCloud()
  const { VpcId, RouteTableId } = await publicVpc(cloud)
  const input = {
    VpcEndpointType: 'Gateway',
    ServiceName: 'com.amazonaws.eu-west-1.s3',
    VpcId,
    RouteTableIds: [RouteTableId],
  }
  const { VpcEndpoint: created } = await ec2(cloud, 'CreateVpcEndpoint', input)
  const routes = async () => {
    const { RouteTables: tables } = await ec2(cloud, 'DescribeRouteTables', { RouteTableIds: [RouteTableId] })
    return tables[0].Routes.map(({ GatewayId }: { GatewayId: string }) => GatewayId)
  }
  expect(await routes()).toContain(created.VpcEndpointId)
  expect(await errorCode(ec2(cloud, 'CreateVpcEndpoint', input))).toBe('RouteAlreadyExists')
  expect((await ec2(cloud, 'DescribeVpcEndpoints', {})).VpcEndpoints).toHaveLength(1)
  await ec2(cloud, 'DeleteVpcEndpoints', { VpcEndpointIds: [created.VpcEndpointId] })
  expect(await routes()).not.toContain(created.VpcEndpointId)
})

test('a VPC keeps the private DNS name of an endpoint for a while after its deletion', async () => {
  const cloud = startCloud()
  const VpcId = await makeVpc(cloud)
  await ec2(cloud, 'ModifyVpcAttribute', { VpcId, EnableDnsHostnames: { Value: true } })
  const create = () =>
    ec2(cloud, 'CreateVpcEndpoint', {
      VpcId,
      VpcEndpointType: 'Interface',
      ServiceName: 'com.amazonaws.eu-west-1.ssm',
      SubnetIds: [SubnetId],
      PrivateDnsEnabled: true,
    })
  const SubnetId = await makeSubnet(cloud, VpcId)
  const { VpcEndpoint: first } = await create()
  await ec2(cloud, 'DeleteVpcEndpoints', { VpcEndpointIds: [first.VpcEndpointId] })
  await eventually(
    async () => cloud.world.network.endpoints.size,
    (size) => size === 0,
  )
  await expect(create()).rejects.toThrow(
    /conflicting DNS domain for ssm\.eu-west-1\.amazonaws\.com in the VPC/,
  )
  await eventually(
    () => errorCode(create()),
    (code) => code === fine,
  )
})

test('a chosen address is used once in a VPC, and again in another one with the same range', async () => {
  const cloud = startCloud()
  const [one, other] = [await publicVpc(cloud), await publicVpc(cloud)]
  const launch = ({ SubnetId }: typeof one, PrivateIpAddress: string) =>
    errorCode(cloud.launch({ SubnetId, PrivateIpAddress }))
  expect(await launch(one, '10.40.3.7')).toBe(fine)
  expect(await launch(one, '10.40.3.7')).toBe('InvalidIPAddress.InUse')
  expect(await launch(one, '10.40.16.7')).toBe('InvalidParameterValue')
  expect(await launch(other, '10.40.3.7')).toBe(fine)
  expect(cloud.ether.firewall.map(({ from, to }) => `${from} ${to}`)).toEqual([
    '10.40.3.7 10.40.3.7',
    '10.255.3.7 10.255.3.7',
  ])
})
