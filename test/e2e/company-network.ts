import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import * as EC2 from '@aws-sdk/client-ec2'
import { DescribeInstanceInformationCommand } from '@aws-sdk/client-ssm'
import { ensureSquid } from '../../bin/tools.mjs'
import type { Cloud } from './cloud.ts'
import { ec2, onNode, sender, ssm } from './run-command.ts'
import { START_SQUID } from './squid.ts'

const tagged = (ResourceType, Tags) => ({ TagSpecifications: [{ ResourceType, Tags }] })

/** Copies a folder of this host to a machine, through the root directory of one of its processes. */
export async function copyTo(run: (script: string) => Promise<unknown>, folder: string, target: string) {
  const mark = `/run/${randomUUID()}`
  await run(`touch ${mark}`)
  const pid = readdirSync('/proc').find((name) => existsSync(`/proc/${name}/root${mark}`))
  execFileSync('cp', ['-a', folder, `/proc/${pid}/root${target}`])
}

/**
 * Creates a VPC with three subnets that have no route out, and a proxy in a fourth one that has.
 * @param profile an instance profile that lets the proxy's machine take commands
 */
export async function createCompanyNetwork(cloud: Cloud, profile: string, tags: readonly object[]) {
  const client = ec2(cloud)
  const send = sender(client, EC2)
  const { VpcId } = (await send('CreateVpc', { CidrBlock: '10.60.0.0/16' })).Vpc
  await send('ModifyVpcAttribute', { VpcId, EnableDnsHostnames: { Value: true } })
  const subnets: string[] = []
  for (const [at, zone] of [...'aabc'].entries()) {
    const range = { CidrBlock: `10.60.${at}.0/24`, AvailabilityZone: `eu-west-1${zone}` }
    subnets.push((await send('CreateSubnet', { VpcId, ...range })).Subnet.SubnetId)
  }
  const [SubnetId, ...closed] = subnets
  const { InternetGatewayId } = (await send('CreateInternetGateway', {})).InternetGateway
  await send('AttachInternetGateway', { VpcId, InternetGatewayId })
  const { RouteTableId } = (await send('CreateRouteTable', { VpcId })).RouteTable
  await send('CreateRoute', { RouteTableId, DestinationCidrBlock: '0.0.0.0/0', GatewayId: InternetGatewayId })
  await send('AssociateRouteTable', { RouteTableId, SubnetId })
  await send('ModifySubnetAttribute', { SubnetId, MapPublicIpOnLaunch: { Value: true } })
  const group = { VpcId, GroupName: 'proxy', Description: 'proxy', ...tagged('security-group', tags) }
  const { GroupId } = await send('CreateSecurityGroup', group)
  const IpPermissions = [
    { IpProtocol: 'tcp', FromPort: 3128, ToPort: 3128, IpRanges: [{ CidrIp: '10.60.0.0/16' }] },
  ]
  await send('AuthorizeSecurityGroupIngress', { GroupId, IpPermissions })
  const { Instances } = await send('RunInstances', {
    ...{ ImageId: 'ami-0a1b2c3d4e5f60001', InstanceType: 't3.large', MinCount: 1, MaxCount: 1, SubnetId },
    SecurityGroupIds: [GroupId],
    IamInstanceProfile: { Name: profile },
    ...tagged('instance', [...tags, { Key: 'Name', Value: 'proxy' }]),
  })
  while (!(await ssm(cloud).send(new DescribeInstanceInformationCommand({}))).InstanceInformationList?.length)
    await new Promise((resolve) => setTimeout(resolve, 200))
  await copyTo((script) => onNode(cloud, 'proxy', script), ensureSquid(), '/opt/squid')
  return {
    subnets: closed.join(','),
    proxy: `http://${Instances[0].PrivateIpAddress}:3128`,
    ca: await onNode(cloud, 'proxy', START_SQUID),
    /** What the proxy has seen, which for TLS includes the path. */
    requests: () =>
      onNode(cloud, 'proxy', "awk '{ print $6, $7 }' /opt/squid/access.log | cut -c 1-90 | sort -u"),
  }
}
