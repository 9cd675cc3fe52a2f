import { expect, test } from '@jest/globals'
import { decide, policySchema } from '../../local-cloud/src/simulated-aws/world/policy.ts'
import { permissions } from '../../src/decisions/permissions/all-permissions.ts'
import { rolePolicy } from '../../src/decisions/permissions/role-policy.ts'
import { mainPermissions, managedPolicies } from '../../src/features/setup/grants.ts'

const IN = 'eu-west-1:123456789012'
const keys = {
  'aws:requesttag/rke2-action:cluster': ['site'],
  'aws:requesttag/rke2-action:expires-at': ['2030-01-01T00:00:00Z'],
  'aws:tagkeys': ['rke2-action:cluster', 'rke2-action:expires-at'],
}

test.each([
  ['own-machines.json', [rolePolicy(permissions, 'own-machines')]],
  ['the main role of setup', managedPolicies(mainPermissions, 'acme')],
])('%s may tag a new activation, but nothing of other people', (_, documents) => {
  const policies = documents.map((one) => policySchema.parse(JSON.stringify(one)))
  const mayTag = (resource: string) =>
    decide(policies, { action: 'ssm:AddTagsToResource', resource, keys }) === 'allowed'
  const forActivation = ['*', `arn:aws:ssm:${IN}:*`, 'arn:aws:iam::123456789012:role/rke2-action/rke2-site']
  const foreign = [
    `arn:aws:ssm:${IN}:managed-instance/mi-1`,
    `arn:aws:ec2:${IN}:instance/i-1`,
    `arn:aws:ecs:${IN}:task/a`,
    `arn:aws:ssm:${IN}:parameter/a`,
    `arn:aws:ssm:${IN}:document/a`,
  ]
  expect([...forActivation, ...foreign].filter(mayTag)).toEqual(forActivation)
})
