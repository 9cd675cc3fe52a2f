import { permissions } from '../../decisions/permissions/all-permissions.ts'
import { OWN_ACCOUNT } from '../../decisions/permissions/bucket-permissions.ts'
import { ec2, on, type Permission, type PolicyRole, sweep } from '../../decisions/permissions/permission.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { rolePolicy } from '../../decisions/permissions/role-policy.ts'
import { BUCKET_PREFIX } from '../../decisions/state/bucket-name.ts'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { LONGEST_PATH, NODE_PATH } from './company-rules.ts'

// kubernetes.json is for a single cluster, so no role of a stack has it.
const MAIN_ONLY: readonly PolicyRole[] = ['sweep', 'backup', 'own-machines', 'bake', 'save', 'protect']
const isCommon = (role: PolicyRole) => role !== 'kubernetes' && !MAIN_ONLY.includes(role)

const keyOf = ({ action, resource, condition }: Permission) => JSON.stringify([action, resource, condition])
const distinct = (rows: readonly Permission[]) => [...new Map(rows.map((row) => [keyOf(row), row])).values()]

/** The rows that both roles get. */
export const commonPermissions = distinct(permissions.filter(({ roles }) => roles.some(isCommon)))
const commonKeys = new Set(commonPermissions.map(keyOf))

// A launch can switch on stop protection, for which IAM has no condition key. Only a stack gives the sweep an age limit, so sweep.json lacks this.
const forAgeLimit = on(
  ec2('instance'),
  sweep,
  'lift the stop protection of a pull request’s machine, which also prevents its termination',
  ['ec2:ModifyInstanceAttribute'],
  {
    StringLike: { [`aws:ResourceTag/${tagKeys.cluster}`]: `${PULL_REQUEST_PREFIX}*` },
    StringEqualsIgnoreCase: { 'ec2:Attribute': 'disableApiStop' },
  },
)

// In an ARN a * also matches a /, so a pull request can store objects outside the bucket's folder.
const forOldBuckets = on(
  `s3:::${BUCKET_PREFIX}${PULL_REQUEST_PREFIX}*-an/*`,
  sweep,
  'empty a pull request’s bucket',
  ['s3:DeleteObject', 's3:AbortMultipartUpload'],
  OWN_ACCOUNT,
)

/** The rows that only the role for the default branch gets. */
export const mainPermissions = distinct([
  ...permissions.filter(({ roles }) => roles.some((role) => MAIN_ONLY.includes(role))),
  ...forAgeLimit,
  ...forOldBuckets,
]).filter((row) => !commonKeys.has(keyOf(row)))

// IAM allows 6,144 characters. CloudFormation still fills in the name of a bucket.
const POLICY_SIZE = 5700

const sizeOf = (statements: readonly object[]) =>
  JSON.stringify(statements).replaceAll(NODE_PATH, '/'.repeat(LONGEST_PATH)).length

/** The patterns for a resource of IAM below the stack's path. IAM checks what doesn't exist by its name without a path. */
function belowNodePath(resource: string): string[] {
  const [, type, path] = new RegExp(`^(iam::\\*:[\\w-]+)(/|${OWN_PATH})rke2-\\*$`).exec(resource) ?? []
  if (!type) return [resource]
  return [...(path === '/' ? [resource] : []), `${type}${NODE_PATH}rke2-*`]
}

/** The rows as managed policies, which each fit IAM's limit. */
export function managedPolicies(rows: readonly Permission[], bucket: string) {
  const all = rows.flatMap((row) =>
    belowNodePath(row.resource.replace('BUCKET', () => bucket)).map((resource) => ({
      ...row,
      resource,
      roles: ['deploy'] as const,
    })),
  )
  const { Version, Statement: statements } = rolePolicy(all, 'deploy')
  const parts: (typeof statements)[] = []
  for (const statement of statements) {
    const part = parts.find((others) => sizeOf([...others, statement]) < POLICY_SIZE)
    if (part) part.push(statement)
    else parts.push([statement])
  }
  return parts.map((Statement) => ({ Version, Statement }))
}
