import { balancerStatements } from '../../src/decisions/balancer/balancer-policy.ts'
import { permissions } from '../../src/decisions/permissions/all-permissions.ts'
import { keyStatements, nodePolicy } from '../../src/decisions/permissions/node-policy.ts'
import {
  type IamCondition,
  OURS,
  type Permission,
  POLICY_ROLES,
  TAGGED,
} from '../../src/decisions/permissions/permission.ts'
import { rolePolicy } from '../../src/decisions/permissions/role-policy.ts'
import { snapshotStatements } from '../../src/decisions/permissions/snapshot-policy.ts'
import { trustPolicy } from '../../src/decisions/permissions/trust-policy.ts'
import { volumeStatements } from '../../src/decisions/permissions/volume-policy.ts'
import { imagesBucketStatements } from '../../src/features/container-images/images-bucket-policy.ts'
import { groupBy } from '../../src/runtime/group-by.ts'
import { table } from '../../src/runtime/markdown-table.ts'
import { code } from './readme-tables.ts'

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

/** The two conditions that most permissions have, by the names that policies/README.md uses for them. */
const NAMED_CONDITIONS = [
  { name: 'has-tag', condition: OURS, meaning: 'The resource belongs to a cluster.' },
  { name: 'sets-tags', condition: TAGGED, meaning: 'The request sets the cluster’s name and its expiry.' },
]

function describeCondition(condition: IamCondition): string {
  const text = JSON.stringify(condition)
  const named = NAMED_CONDITIONS.find((one) => JSON.stringify(one.condition) === text)
  return named ? `*${named.name}*` : code(text)
}

function describeScope({ resource, except, condition }: Permission): string {
  const resources = except ? `all but ${except.map(code).join(', ')}` : code(resource)
  return condition ? `${resources} if ${describeCondition(condition)}` : resources
}

/** A line for each reason, with the actions that it explains. */
const describeActions = (granted: readonly Permission[]): string =>
  [...groupBy(granted, ({ why }) => why)]
    .map(([why, same]) => `${same.map(({ action }) => code(action)).join(', ')}: ${why}`)
    .join('<br> ')

const scopeTable = (granted: readonly Permission[]): string =>
  table(
    ['resource', 'actions and reasons'],
    [...groupBy(granted, describeScope)].map(([scope, same]) => [scope, describeActions(same)]),
  )

/** Every permission with its resources and its reason, in a table for each set of policies. */
export function permissionTables(): string {
  const legend = table(
    ['condition', 'meaning', 'JSON'],
    NAMED_CONDITIONS.map(({ name, condition, meaning }) => [
      `*${name}*`,
      meaning,
      code(JSON.stringify(condition)),
    ]),
  )
  const inOrder = permissions.toSorted((one, other) => rankOf(one) - rankOf(other))
  const sections = [...groupBy(inOrder, ({ roles }) => roles.join(', '))].map(
    ([policies, granted]) => `### ${policies}\n\n${scopeTable(granted)}`,
  )
  return [legend, ...sections].join('\n\n')
}

/** By the first policy, and then by the number of policies that share the permission. */
const rankOf = ({ roles }: Permission): number =>
  Math.min(...roles.map((role) => POLICY_ROLES.indexOf(role))) * POLICY_ROLES.length + roles.length
