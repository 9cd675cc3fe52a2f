import type { IAMClient } from '@aws-sdk/client-iam'
import { ensureRole, type RoleOptions } from '../../../platform/aws/instance-profile.ts'

interface Options extends RoleOptions {
  readonly account: string
  readonly region: string
}

/** Trusts only Systems Manager, and only for this account and region (user guide, "Create the IAM service role … in hybrid environments"). */
const trustOfSsm = ({ account, region, partition }: Options) =>
  JSON.stringify({
    Version: '2012-10-17',
    Statement: [
      {
        Effect: 'Allow',
        Principal: { Service: 'ssm.amazonaws.com' },
        Action: 'sts:AssumeRole',
        Condition: {
          StringEquals: { 'aws:SourceAccount': account },
          ArnEquals: { 'aws:SourceArn': `arn:${partition}:ssm:${region}:${account}:*` },
        },
      },
    ],
  })

/** The role that Systems Manager gives to machines outside EC2. Safe to repeat. */
export const ensureHybridRole = (iam: IAMClient, options: Options): Promise<void> =>
  ensureRole(iam, options, trustOfSsm(options))
