import {
  DescribeLoadBalancerAttributesCommand,
  ModifyLoadBalancerAttributesCommand,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import type { AwsClients } from '../aws/clients.ts'

const KEY = 'deletion_protection.enabled'

/** The command that lifts a load balancer's deletion protection, if it has one. */
export async function findDeletionProtection(
  { elb, region }: AwsClients,
  LoadBalancerArn: string,
): Promise<string[]> {
  const { Attributes = [] } = await elb.send(new DescribeLoadBalancerAttributesCommand({ LoadBalancerArn }))
  if (!Attributes.some(({ Key, Value }) => Key === KEY && Value === 'true')) return []
  return [
    `aws elbv2 modify-load-balancer-attributes --load-balancer-arn ${LoadBalancerArn} --region ${region} --attributes Key=${KEY},Value=false`,
  ]
}

export const liftDeletionProtection = ({ elb }: AwsClients, LoadBalancerArn: string) =>
  elb.send(
    new ModifyLoadBalancerAttributesCommand({ LoadBalancerArn, Attributes: [{ Key: KEY, Value: 'false' }] }),
  )
