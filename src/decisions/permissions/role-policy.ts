import type { Permission, PolicyRole } from './permission.ts'

interface RoleStatement {
  Effect: 'Allow'
  Action: string[]
  Resource: string[]
  Condition?: Permission['condition']
}

/** The IAM policy of a role, for every partition, and as short as possible: a managed policy can have 6,144 characters. */
export const rolePolicy = (permissions: readonly Permission[], role: PolicyRole) => ({
  Version: '2012-10-17',
  Statement: [...mergeStatements(statementsOf(permissions, role, '*')), ...exceptionsOf(permissions, role)],
})

/** One statement for each permission that leaves out resources. */
const exceptionsOf = (permissions: readonly Permission[], role: PolicyRole) =>
  permissions
    .filter(({ roles, except }) => except && roles.includes(role))
    .map(({ action, except = [], condition }) => ({
      Effect: 'Allow' as const,
      Action: [action],
      ...(condition && { Condition: condition }),
      NotResource: except.map((resource) => `arn:*:${resource}`),
    }))

/** Merges permissions into statements, without granting an action on additional resources. Skips those that leave out resources. */
export function statementsOf(
  permissions: readonly Permission[],
  role: PolicyRole,
  partition = 'aws',
): RoleStatement[] {
  const statements = new Map<string, RoleStatement>()
  for (const { action, roles, resource, except, condition } of permissions) {
    if (except || !roles.includes(role)) continue
    const key = JSON.stringify([resource, condition])
    const statement = statements.get(key) ?? {
      Effect: 'Allow',
      Action: [],
      Resource: [resource === '*' ? '*' : `arn:${partition}:${resource}`],
      ...(condition && { Condition: condition }),
    }
    statement.Action.push(action)
    statements.set(key, statement)
  }
  return mergeResources([...statements.values()])
}

/** Merges statements that only differ in their resources. */
function mergeResources(statements: readonly RoleStatement[]): RoleStatement[] {
  const all = new Map<string, RoleStatement>()
  for (const { Resource, ...rest } of statements) {
    const key = JSON.stringify(rest)
    all.set(key, { ...rest, Resource: [...(all.get(key)?.Resource ?? []), ...Resource] })
  }
  return [...all.values()]
}

/** Merges statements with the same condition, if no action gains a resource that it could be used on. */
function mergeStatements(statements: readonly RoleStatement[]): RoleStatement[] {
  const all: RoleStatement[] = []
  for (const one of statements) {
    const at = all.findIndex((other) => canMerge(one, other, statements))
    const other = all[at]
    if (other) all[at] = combineStatements(other, one)
    else all.push(one)
  }
  return all
}

const combineStatements = (
  { Action, Resource, ...rest }: RoleStatement,
  more: RoleStatement,
): RoleStatement => ({
  ...rest,
  Action: [...new Set([...Action, ...more.Action])],
  Resource: [...new Set([...Resource, ...more.Resource])],
})

function canMerge(one: RoleStatement, other: RoleStatement, all: readonly RoleStatement[]): boolean {
  if (JSON.stringify(one.Condition) !== JSON.stringify(other.Condition)) return false
  if (one.Resource.includes('*') !== other.Resource.includes('*')) return false
  const gainsNothing = ({ Action, Resource: own }: RoleStatement, { Resource }: RoleStatement) =>
    Action.every((action) =>
      Resource.every((resource) => own.includes(resource) || !appliesTo(action, resource, all)),
    )
  return gainsNothing(one, other) && gainsNothing(other, one)
}

/** `arn:aws:ssm:*:*:parameter/a/*` → `ssm:parameter` */
const typeOf = (arn: string) => arn.replace(/^arn:[^:]*:([^:]*):[^:]*:[^:]*:([^/]*).*/, '$1:$2')

// Actions that support more kinds of resources than the table grants. A test compares the result with AWS's reference.
const MANY_TYPES = /Tags|^ec2:(RunInstances|AssociateRouteTable)$|^s3:/
const ON_INSTANCES = ['ssm:SendCommand', 'ssm:StartSession']

/** Whether an action could be used on a resource: if it is granted on any resource of that type, or supports many types. */
function appliesTo(action: string, resource: string, all: readonly RoleStatement[]): boolean {
  const type = typeOf(resource)
  if (ON_INSTANCES.includes(action)) return /^ssm:(document|managed-instance)$|^ec2:(instance|\*)$/.test(type)
  if (/^ssm:.*Tags/.test(action) && /^ec2:(instance|\*)$/.test(type)) return true
  if (action.split(':')[0] !== type.split(':')[0]) return false
  const granted = all.filter(({ Action }) => Action.includes(action)).flatMap(({ Resource }) => Resource)
  return (
    MANY_TYPES.test(action) || [resource, ...granted].some(isAnyType) || granted.map(typeOf).includes(type)
  )
}

const isAnyType = (resource: string) => typeOf(resource).endsWith('*')

/** The policy files that include an action, for error messages. */
export const policyFilesWith = (permissions: readonly Permission[], action: string): string[] => [
  ...new Set(
    permissions
      .filter((one) => one.action === action)
      .flatMap(({ roles }) => roles.map((role) => `policies/${role}.json`)),
  ),
]
