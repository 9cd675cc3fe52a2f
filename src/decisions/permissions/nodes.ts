import { OWN_PATH } from '../state/names.ts'
import type { Permission } from './permission.ts'
import {
  all,
  anywhere,
  deploy,
  ec2,
  keepAndRemove,
  LEASE,
  OURS,
  on,
  PARAMETER,
  remove,
  verify,
} from './permission.ts'

const SETTINGS = `ssm:*:*:parameter${OWN_PATH}settings.*`

export const nodes: readonly Permission[] = [
  ...on('ssm:*::document/AWS-RunShellScript', verify, 'run scripts', ['ssm:SendCommand']),
  ...on(ec2('instance'), verify, 'only on machines of a cluster', ['ssm:SendCommand'], OURS),
  ...anywhere(verify, 'read the results', 'ssm:ListCommandInvocations'),
  ...anywhere(verify, 'read long results', 'ssm:GetCommandInvocation'),
  ...anywhere(verify, 'cancel scripts', 'ssm:CancelCommand'),
  ...anywhere(deploy, 'check which machines are registered', 'ssm:DescribeInstanceInformation'),
  ...on(PARAMETER, deploy, 'store secrets and settings', ['ssm:PutParameter', 'ssm:AddTagsToResource']),
  ...on(PARAMETER, deploy, 'read secrets, settings and leases', [
    'ssm:GetParameter',
    'ssm:GetParametersByPath',
  ]),
  ...on(SETTINGS, ['verify'], 'read the cluster’s settings', ['ssm:GetParameter']),
  ...on('ssm:*::parameter/aws/service/*', deploy, 'look up public images', ['ssm:GetParameter']),
  ...anywhere(
    all,
    'list the cluster’s parameters and the key of backups, without their values',
    'ssm:DescribeParameters',
  ),
  ...on(PARAMETER, remove, 'delete secrets, settings and leases', ['ssm:DeleteParameters']),
]

export const leases: readonly Permission[] = [
  ...on(LEASE, remove, 'check which run is using the cluster', ['ssm:GetParametersByPath']),
  ...on(LEASE, deploy, 'release the lease', ['ssm:DeleteParameters']),
  ...on(LEASE, remove, 'take a lease, so that no other run uses the cluster during its deletion', [
    'ssm:PutParameter',
  ]),
  ...on(LEASE, ['teardown'], 'tag the lease', ['ssm:AddTagsToResource']),
]

export const outsideEc2: readonly Permission[] = [
  ...on(PARAMETER, keepAndRemove, 'check which cluster a parameter belongs to', ['ssm:ListTagsForResource']),
  ...anywhere(keepAndRemove, 'find activations of machines outside EC2', 'ssm:DescribeActivations'),
  ...anywhere(remove, 'delete activations of machines outside EC2', 'ssm:DeleteActivation'),
  ...anywhere(remove, 'find machines outside EC2', 'ssm:DescribeInstanceInformation'),
  ...on(
    'ssm:*:*:managed-instance/*',
    remove,
    'deregister machines outside EC2',
    ['ssm:DeregisterManagedInstance'],
    OURS,
  ),
]
