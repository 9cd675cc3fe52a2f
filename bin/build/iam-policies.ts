import { balancerStatements } from '../../src/decisions/balancer/balancer-policy.ts'
import { permissions } from '../../src/decisions/permissions/all-permissions.ts'
import { keyStatements, nodePolicy } from '../../src/decisions/permissions/node-policy.ts'
import { POLICY_ROLES } from '../../src/decisions/permissions/permission.ts'
import { rolePolicy } from '../../src/decisions/permissions/role-policy.ts'
import { trustPolicy } from '../../src/decisions/permissions/trust-policy.ts'
import { volumeStatements } from '../../src/decisions/permissions/volume-policy.ts'
import { snapshotStatements } from '../../src/features/backups/decisions/snapshot-policy.ts'
import { imagesBucketStatements } from '../../src/features/container-images/decisions/images-bucket-policy.ts'
import { table } from '../../src/runtime/markdown-table.ts'

const json = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`

const policy = (Statement: object[]) => json({ Version: '2012-10-17', Statement })

const PLACE = { cluster: 'CLUSTER', region: 'REGION', account: 'ACCOUNT', partition: 'aws' }

/** The policy files for users: name → text. */
export const iamPolicies = (): Readonly<Record<string, string>> => ({
  ...Object.fromEntries(
    POLICY_ROLES.map((role) => [`policies/${role}.json`, json(rolePolicy(permissions, role))]),
  ),
  'policies/images-bucket.json': policy(imagesBucketStatements('BUCKET')),
  'policies/node.json': json(JSON.parse(nodePolicy(PLACE))),
  'policies/node-kms.json': policy(
    keyStatements(PLACE, { kmsKey: 'arn:aws:kms:REGION:ACCOUNT:key/KEY_ID' }, 'server'),
  ),
  'policies/node-ebs.json': policy(volumeStatements(PLACE)),
  'policies/node-balancers.json': policy(balancerStatements(PLACE)),
  'policies/node-snapshots.json': policy(snapshotStatements({ bucket: 'BUCKET', folder: '' }, 'aws')),
  'policies/trust.json': json(
    trustPolicy({
      account: 'ACCOUNT',
      owner: 'OWNER',
      ownerId: 'OWNER_ID',
      repository: 'REPOSITORY',
      repositoryId: 'REPOSITORY_ID',
      branch: 'BRANCH',
    }),
  ),
})

/** A Markdown table of permissions: who needs them, on which resources, and why. */
export function permissionTable(): string {
  const rows = permissions.map(({ action, roles, resource, except, condition, why }) => {
    const resources = except ? `all but \`${except.join('`, `')}\`` : `\`${resource}\``
    const on = condition ? `${resources}, if \`${JSON.stringify(condition)}\`` : resources
    return [`\`${action}\``, roles.join(', '), on, why]
  })
  return table(['action', 'roles', 'on', 'for'], rows)
}
