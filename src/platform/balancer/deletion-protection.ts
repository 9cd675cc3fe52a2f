import {
  DescribeLoadBalancerAttributesCommand,
  ModifyLoadBalancerAttributesCommand,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import { messageOf, UserError } from '../../runtime/errors.ts'
import type { AwsClients } from '../aws/clients.ts'
import { awsCode } from '../aws/errors.ts'
import { liftHint } from '../aws/instance-protection.ts'

const KEY = 'deletion_protection.enabled'

const liftCommand = (region: string, arn: string) =>
  `aws elbv2 modify-load-balancer-attributes --load-balancer-arn ${arn} --region ${region} --attributes Key=${KEY},Value=false`

/** The command that lifts a load balancer's deletion protection, if it has one. */
export async function findDeletionProtection(
  { elb, region }: AwsClients,
  LoadBalancerArn: string,
): Promise<string[]> {
  const { Attributes = [] } = await elb.send(new DescribeLoadBalancerAttributesCommand({ LoadBalancerArn }))
  const isProtected = Attributes.some(({ Key, Value }) => Key === KEY && Value === 'true')
  return isProtected ? [liftCommand(region, LoadBalancerArn)] : []
}

/** Adds that command to a refused deletion, for a role that could not read the protection beforehand. Returns other errors unchanged. */
export const explainDeletionProtection = ({ region }: AwsClients, arn: string, cause: unknown): unknown =>
  awsCode(cause) === 'OperationNotPermitted'
    ? new UserError(messageOf(cause), {
        code: 'machine-protected',
        hint: liftHint([liftCommand(region, arn)]),
        cause,
      })
    : cause

export const liftDeletionProtection = ({ elb }: AwsClients, LoadBalancerArn: string) =>
  elb.send(
    new ModifyLoadBalancerAttributesCommand({ LoadBalancerArn, Attributes: [{ Key: KEY, Value: 'false' }] }),
  )
