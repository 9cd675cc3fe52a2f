import type { ServiceName } from '../../wire/service.ts'
import { anyResource, type Rules } from './demand.ts'
import { ec2Rules } from './ec2.ts'
import { elbRules } from './elb.ts'
import { elbv2Rules } from './elbv2.ts'
import { iamRules } from './iam.ts'
import { withKeys } from './kms.ts'
import { ssmmessagesRules, ssmRules } from './ssm.ts'

/** Required permissions of all operations. */
export const rules: Readonly<Record<ServiceName, Rules>> = {
  ec2: ec2Rules,
  elb: elbRules,
  elbv2: elbv2Rules,
  iam: iamRules,
  ssm: withKeys(ssmRules),
  sts: { AssumeRole: (_, { RoleArn: resource = '' }) => [{ resource, keys: {} }] },
  pricing: anyResource('GetProducts'),
  servicequotas: anyResource('GetAWSDefaultServiceQuota GetServiceQuota ListServiceQuotas'),
  ssmmessages: ssmmessagesRules,
  ec2messages: Object.fromEntries(
    'AcknowledgeMessage DeleteMessage FailMessage GetEndpoint GetMessages SendReply'
      .split(' ')
      // The stand-in's channel corresponds to either of the real agent's two channels.
      .map((name) => [name, () => [{ resource: '*', keys: {}, or: 'ssmmessages:OpenControlChannel' }]]),
  ),
}

/** Operations that need no permission: sts:GetCallerIdentity, and those by which an agent registers, which have their own checks. */
export const OPEN: readonly string[] = [
  'sts:GetCallerIdentity',
  'ssm:RegisterManagedInstance',
  'ssm:RequestManagedInstanceRoleToken',
  'ssm:UpdateManagedInstancePublicKey',
]
