import {
  CreateSecurityGroupCommand,
  CreateVpcCommand,
  type EC2Client,
  ModifyInstanceAttributeCommand,
  RunInstancesCommand,
} from '@aws-sdk/client-ec2'
import { accountHint } from '../../decisions/failures/account-refusals.ts'
import { budgetHint } from '../../decisions/permissions/budget.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { messageOf } from '../../runtime/errors.ts'
import { awsCode } from './errors.ts'
import { type Launch, launchRequest } from './launch-instances.ts'
import { tagSpecifications } from './tag-list.ts'

/** The result of an EC2 call with DryRun. */
export interface DryRun {
  /** Whether the caller has the permission; the call may still fail for another reason. Undefined if it is not known yet. */
  readonly allowed: boolean | undefined
  /** EC2's error code and message; empty if the call would succeed, or if it is not known yet. */
  readonly refusal: string
  /** What to do about the refusal, if that is known. */
  readonly hint?: string
}

/** Tries a launch. A security group, instance profile or subnet that does not exist yet is left out: without a subnet, EC2 takes the default VPC. */
export async function tryLaunch(
  ec2: EC2Client,
  launch: Omit<Launch, 'clientToken' | 'userData'>,
): Promise<DryRun> {
  const { securityGroupIds, instanceProfile } = launch
  const request = launchRequest({ ...launch, clientToken: '', userData: '' })
  const answer = await runDry(
    ec2.send(
      new RunInstancesCommand({
        ...request,
        ClientToken: undefined,
        UserData: undefined,
        SubnetId: launch.subnetId || undefined,
        SecurityGroupIds: securityGroupIds.length ? [...securityGroupIds] : undefined,
        IamInstanceProfile: instanceProfile ? { Name: instanceProfile } : undefined,
        DryRun: true,
      }),
    ),
  )
  return securityGroupIds.length ? answer : ignoreDefaultGroup(answer)
}

/**
 * Without a security group EC2 uses the VPC's default group, which a policy for the cluster's own groups does not allow. That denial
 * proves nothing. Denials for an image, a subnet or an instance still count.
 */
function ignoreDefaultGroup(answer: DryRun): DryRun {
  const [, refused = 'security-group'] = /on resource: \S+:([a-z-]+)\//.exec(answer.refusal) ?? []
  const isUnknown = answer.allowed === false && refused === 'security-group'
  return isUnknown ? { allowed: undefined, refusal: '' } : answer
}

export const tryCreateSecurityGroup = (
  ec2: EC2Client,
  options: { name: string; vpcId: string; tags: Tags },
): Promise<DryRun> =>
  runDry(
    ec2.send(
      new CreateSecurityGroupCommand({
        GroupName: options.name,
        Description: options.name,
        VpcId: options.vpcId,
        TagSpecifications: tagSpecifications('security-group', options.name, options.tags),
        DryRun: true,
      }),
    ),
  )

export const tryCreateVpc = (
  ec2: EC2Client,
  options: { name: string; cidr: string; tags: Tags },
): Promise<DryRun> =>
  runDry(
    ec2.send(
      new CreateVpcCommand({
        CidrBlock: options.cidr,
        TagSpecifications: tagSpecifications('vpc', options.name, options.tags),
        DryRun: true,
      }),
    ),
  )

export const tryUnlocking = (ec2: EC2Client, InstanceId: string): Promise<DryRun> =>
  runDry(
    ec2.send(
      new ModifyInstanceAttributeCommand({
        InstanceId,
        Attribute: 'disableApiTermination',
        Value: 'false',
        DryRun: true,
      }),
    ),
  )

/** A dry run always fails. The error shows whether the call would succeed. */
async function runDry(call: Promise<unknown>): Promise<DryRun> {
  try {
    await call
    throw new Error('EC2 executed a call although it had DryRun')
  } catch (error) {
    const code = awsCode(error)
    if (code === '' || code === 'Error') throw error
    if (code === 'DryRunOperation') return { allowed: true, refusal: '' }
    // A denial for the network proves nothing, as a launch may be tried in the default VPC.
    const hint = accountHint(code, messageOf(error)) ?? budgetHint(messageOf(error), ['instance', 'volume'])
    return {
      allowed: code !== 'UnauthorizedOperation',
      refusal: `${code}: ${messageOf(error)}`,
      ...(hint ? { hint } : {}),
    }
  }
}
