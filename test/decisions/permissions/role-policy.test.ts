import { expect, test } from '@jest/globals'
import type { Permission } from '../../../src/decisions/permissions/permission.ts'
import { rolePolicy, statementsOf } from '../../../src/decisions/permissions/role-policy.ts'

const OURS = { Null: { 'aws:ResourceTag/team': 'false' } }
const right = (action: string, resource: string, condition?: Permission['condition']): Permission => ({
  action,
  resource,
  roles: ['deploy'],
  why: '',
  ...(condition && { condition }),
})
const statements = (...rights: Permission[]) =>
  rolePolicy(rights, 'deploy').Statement.map(({ Action, Resource }) => [
    Action.join(' '),
    Resource.join(' ').replaceAll('arn:*:', ''),
  ])

test('permissions with the same condition are merged if no action gains a resource', () => {
  expect(
    statements(
      right('ec2:StopInstances', 'ec2:*:*:instance/*', OURS),
      right('ec2:DeleteVolume', 'ec2:*:*:volume/*', OURS),
      right('iam:PutRolePolicy', 'iam::*:role/*', OURS),
      right('iam:GetRole', 'iam::*:role/*'),
    ),
  ).toEqual([
    [
      'ec2:StopInstances ec2:DeleteVolume iam:PutRolePolicy',
      'ec2:*:*:instance/* ec2:*:*:volume/* iam::*:role/*',
    ],
    ['iam:GetRole', 'iam::*:role/*'],
  ])
})

test.each([
  [
    'an action with several resources gains no other resource of its service',
    [
      right('ec2:RunInstances', 'ec2:*:*:instance/*', OURS),
      right('ec2:RunInstances', 'ec2:*:*:security-group/*'),
      right('ec2:DeleteSecurityGroup', 'ec2:*:*:security-group/*', OURS),
    ],
  ],
  [
    'Run Command gains no machines from another permission',
    [
      right('ssm:SendCommand', 'ssm:*::document/AWS-RunShellScript'),
      right('ssm:SendCommand', 'ec2:*:*:instance/*', OURS),
      right('ec2:GetConsoleOutput', 'ec2:*:*:instance/*'),
    ],
  ],
  [
    'an action on leases gains no other parameters',
    [
      right('ssm:GetParametersByPath', 'ssm:*:*:parameter/a/lease.*'),
      right('ssm:DeleteParameters', 'ssm:*:*:parameter/a/*'),
    ],
  ],
  [
    '* is not merged with single resources',
    [right('ec2:DescribeVpcs', '*'), right('iam:GetRole', 'iam::*:role/*')],
  ],
])('%s', (_, rights) => {
  expect(rolePolicy(rights, 'deploy').Statement).toEqual(statementsOf(rights, 'deploy', '*'))
})
