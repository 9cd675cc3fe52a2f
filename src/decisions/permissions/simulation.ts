import { BUCKET_PREFIX, bucketName } from '../state/bucket-name.ts'
import { names, OWN_PATH } from '../state/names.ts'
import type { Tags } from '../state/tags.ts'
import { iamRegion } from '../values/partitions.ts'
import { permissions } from './all-permissions.ts'
import { type ArnScope, LEASE, OWN_ROLE, type Permission, type PolicyRole } from './permission.ts'
import { statementsOf } from './role-policy.ts'

/** A request for IAM's policy simulator: are these actions allowed on these resources, with this context? */
export interface SimulatedRequest {
  readonly actions: readonly string[]
  /** ARNs, or `*` alone. */
  readonly resources: readonly string[]
  /** Condition key → values. */
  readonly context: Readonly<Record<string, readonly string[]>>
}

interface RunPlace extends ArnScope {
  /** IAM path of the nodes' role, if one is created. */
  readonly iamPath: string
  /** The tags in each request that creates a resource. */
  readonly tags: Tags
  /** ARN of the permissions boundary of the nodes' roles. */
  readonly boundary?: string | undefined
}

// A run works without these actions, and reports that they are missing. The nodes' role has been read before the simulation.
const OPTIONAL =
  /^(pricing|servicequotas|ssmmessages):|^ssm:(\w+Session|CancelCommand)$|:(ModifyTargetGroup|(Describe|Modify)InstanceAttribute|Describe(LoadBalancerAttributes|Listeners)|\w+ProfileAssociations?)$|^iam:(Simulate|GetPolicy|GetAccountSummary|ListRoles|GetRole(Policy)?$)/

// Only the user's own machines need these actions, and a plan covers only EC2.
const OUTSIDE_EC2 = ['ssm:DeleteActivation', 'ssm:DeregisterManagedInstance']

/** Only leases must be read by their path. Other parameters can be listed instead. */
const toEssential = (right: Permission): Permission =>
  right.action === 'ssm:GetParametersByPath' ? { ...right, resource: LEASE } : right

/** What the caller must be allowed to do for a run: one request per statement of the generated policies. */
export function simulatedRequests(
  roles: readonly PolicyRole[],
  { ownRole, endpoints = true, place }: { ownRole: boolean; endpoints?: boolean; place: RunPlace },
): SimulatedRequest[] {
  const needed = (right: Permission) =>
    !OPTIONAL.test(right.action) &&
    !OUTSIDE_EC2.includes(right.action) &&
    (ownRole || !right.resource.startsWith('iam::')) &&
    (endpoints || !/^(ec2:CreateVpcEndpoint|route53:)/.test(right.action))
  return roles.flatMap((role) =>
    statementsOf(permissions.filter(needed).map(toEssential), role, place.partition).flatMap(
      ({ Action, Resource, Condition }) =>
        byRegion(Action).map((actions) => ({
          actions,
          resources: Resource.map((pattern) => resourceLike(pattern, place)),
          context: contextOf(Condition, place),
        })),
    ),
  )
}

/** The request that no caller should be allowed: a role for nodes without a permissions boundary. */
export const unboundedRoleRequest = (place: RunPlace): SimulatedRequest => ({
  actions: ['iam:CreateRole'],
  resources: [resourceLike(`arn:${place.partition}:${OWN_ROLE}`, place)],
  context: requestTags(place.tags),
})

const isIam = (action: string) => action.startsWith('iam:')

/** IAM is called in another region, and all actions of a simulation have the same context. */
const byRegion = (actions: readonly string[]): string[][] =>
  [actions.filter(isIam), actions.filter((action) => !isIam(action))].filter((some) => some.length > 0)

/**
 * The context keys that AWS sets on every request. Company policies often have conditions on them, and the simulator treats a missing value as a different
 * one.
 * @param caller ARN of the user or role, if it is known
 */
export function requestValues(
  { actions }: Pick<SimulatedRequest, 'actions'>,
  { region, caller, now }: { region: string; caller: string | undefined; now: number },
): Record<string, readonly string[]> {
  const [, , , , account = ''] = caller?.split(':') ?? []
  return {
    'aws:RequestedRegion': [actions.every(isIam) ? iamRegion(region) : region],
    'aws:SecureTransport': ['true'],
    'aws:ViaAWSService': ['false'],
    'aws:PrincipalIsAWSService': ['false'],
    'aws:CurrentTime': [new Date(now).toISOString()],
    'aws:EpochTime': [String(Math.floor(now / 1000))],
    ...(caller && {
      'aws:PrincipalArn': [caller],
      'aws:PrincipalAccount': [account],
      'aws:PrincipalType': [caller.includes(':user/') ? 'User' : 'AssumedRole'],
      'aws:ResourceAccount': [account],
    }),
  }
}

/** A resource of this cluster that matches the pattern of a policy. */
function resourceLike(pattern: string, { cluster, region, account, iamPath }: RunPlace): string {
  if (pattern === '*') return pattern
  const [arn, partition, service, regions, accounts, ...rest] = pattern.split(':')
  const resource = rest
    .join(':')
    .replace(`${BUCKET_PREFIX}*-an`, bucketName(cluster, { account, region }))
    .replace(`${OWN_PATH}rke2-*`, `${iamPath}rke2-*`)
    .replace(/rke2-\*$/, names.role(cluster, region))
    .replace(/parameter\/rke2-action\/\*$/, `parameter${names.token(cluster)}`)
    .replace(/(?<=lease\.|settings\.)\*$/, cluster)
    .replace(/^\*$/, 'targetgroup/*')
    .replace(/^(loadbalancer\/net|targetgroup)\/\*$/, `$1/${cluster}-*`)
    .replace(/^\*\/\*$/, 'instance/*')
  return [
    arn,
    partition,
    service,
    regions === '*' ? region : regions,
    accounts === '*' ? account : accounts,
    resource,
  ].join(':')
}

/** A context that meets the condition, with all tags of the request: other policies may have conditions on those. */
function contextOf(condition: Permission['condition'], place: RunPlace): Record<string, readonly string[]> {
  const { tags, boundary, account } = place
  // The simulator fills in variables in policies, but not in the values of a request.
  const firstOf = (values: string | readonly string[]) =>
    ([values].flat()[0] ?? '').replace(/\$\{aws:PrincipalAccount\}/, account)
  const keys = Object.entries(condition ?? {}).flatMap(([operator, wanted]) =>
    Object.entries(wanted).map(([key, values]): [string, string[]] => [
      key,
      operator === 'Null' ? [tags[key.replace(/^.*?\//, '')] ?? 'simulated'] : [firstOf(values)],
    ]),
  )
  const creates = keys.some(([key]) => /^aws:RequestTag\/|:CreateAction$/.test(key))
  return {
    ...Object.fromEntries(keys),
    ...(creates ? requestTags(tags) : {}),
    ...(boundary && { 'iam:PermissionsBoundary': [boundary] }),
  }
}

const requestTags = (tags: Tags): Record<string, readonly string[]> => ({
  ...Object.fromEntries(Object.entries(tags).map(([key, value]) => [`aws:RequestTag/${key}`, [value]])),
  'aws:TagKeys': Object.keys(tags),
})

/** The IAM entity whose policies apply to a caller: for a session that is its role. */
export interface PolicySource {
  /** For a role without its path, since the ARN of a session does not include it. */
  readonly arn: string
  /** Name of the role. */
  readonly role?: string
}

/** The user or role whose policies apply to a caller; undefined for the root user. */
export function policySource(callerArn: string): PolicySource | undefined {
  const session = /^(arn:[\w-]+):sts::(\d+):assumed-role\/([^/]+)\//.exec(callerArn)
  const [, partition, account, role] = session ?? []
  if (role) return { arn: `${partition}:iam::${account}:role/${role}`, role }
  return /:(user|role)\//.test(callerArn) ? { arn: callerArn } : undefined
}
