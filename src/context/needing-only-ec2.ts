import type { AwsClients } from '../platform/aws/clients.ts'
import { findSecurityGroups } from '../platform/aws/security-groups.ts'
import { type Service, skipOutages } from '../platform/aws/skip-outages.ts'

/**
 * Clients for all that precedes the termination of a cluster's machines, which must not wait for another service than EC2. A cluster
 * outside EC2 costs nothing, so its deletion still waits. Only one in EC2 has security groups, and they outlast all that costs money.
 * @param services for other work on a cluster in EC2, those that it can do without
 */
export const needingOnlyEc2 = (
  { aws, cluster }: { aws: AwsClients; cluster: string },
  services: readonly Service[] = ['elb', 'iam', 'ssm', 'sts'],
): AwsClients =>
  skipOutages(aws, services, async ({ ec2 }) => (await findSecurityGroups(ec2, { cluster })).length > 0)
