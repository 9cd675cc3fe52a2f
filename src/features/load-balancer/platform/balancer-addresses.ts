import type { EC2Client } from '@aws-sdk/client-ec2'
import { describeInterfaces } from '../../../platform/aws/leftovers.ts'
import type { LoadBalancer } from './network-balancer.ts'

/**
 * Private addresses of an internet-facing load balancer, one per zone. Machines in its VPC need them: over the internet they would
 * come from public addresses, which its security group does not allow. Empty for an internal load balancer, whose DNS name resolves to them.
 */
export async function privateAddresses(
  client: EC2Client,
  { arn, scheme, vpcId }: Pick<LoadBalancer, 'arn' | 'scheme' | 'vpcId'>,
): Promise<string[]> {
  if (scheme === 'internal') return []
  const Filters = [
    // ELB describes its network interfaces as "ELB net/NAME/ID".
    { Name: 'description', Values: [`ELB ${arn.split(':loadbalancer/')[1]}`] },
    { Name: 'vpc-id', Values: [vpcId] },
  ]
  const addresses = (await describeInterfaces(client, Filters)).flatMap((one) => one.PrivateIpAddress || [])
  return addresses.toSorted((a, b) => a.localeCompare(b))
}
