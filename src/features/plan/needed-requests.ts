import { permissions } from '../../decisions/permissions/all-permissions.ts'
import { LEASE, OWN_ROLE, type Permission, type PolicyRole } from '../../decisions/permissions/permission.ts'
import { statementsOf } from '../../decisions/permissions/role-policy.ts'
import { isIam, type SimulatedRequest } from '../../decisions/permissions/simulated-request.ts'
import { exampleContext, exampleResource, type RunPlace, requestTags } from './example-request.ts'

/** A run works without these actions, and reports that they are missing. */
const OPTIONAL_ACTIONS = [
  // Estimates.
  /^(pricing|servicequotas):/,
  // Connections to the API, and ending a command early.
  /^ssmmessages:|^ssm:(\w+Session|CancelCommand)$/,
  // Health checks, protection, and repairs of instance profiles.
  /:(ModifyTargetGroup|DescribeLoadBalancerAttributes|DescribeListeners)$/,
  /:((Describe|Modify)InstanceAttribute|\w+ProfileAssociations?)$/,
  // Checks of roles. The nodes' role has been read before the simulation.
  /^iam:(Simulate|GetPolicy|GetAccountSummary|ListRoles|GetRole(Policy)?$)/,
]

/** A plan covers only EC2. */
const OWN_MACHINE_ACTIONS = ['ssm:DeleteActivation', 'ssm:DeregisterManagedInstance']

const ENDPOINT_ACTION = /^(ec2:CreateVpcEndpoint|route53:)/

interface PlannedRun {
  /** Whether the run creates the nodes' roles. */
  readonly ownRole: boolean
  /** Whether it creates VPC endpoints. */
  readonly endpoints?: boolean
  readonly place: RunPlace
}

/** What the caller must be allowed to do for a run: one request per statement of the generated policies. */
export function simulatedRequests(roles: readonly PolicyRole[], run: PlannedRun): SimulatedRequest[] {
  const { place } = run
  const needed = permissions.filter((permission) => isNeeded(permission, run)).map(narrowToLeases)
  const statements = roles.flatMap((role) => statementsOf(needed, role, place.partition))
  return statements.flatMap(({ Action, Resource, Condition }) => {
    const resources = Resource.map((pattern) => exampleResource(pattern, place))
    const context = exampleContext(Condition, place)
    return splitByRegion(Action).map((actions) => ({ actions, resources, context }))
  })
}

/** The request that no caller should be allowed: a role for nodes without a permissions boundary. */
export const unboundedRoleRequest = (place: RunPlace): SimulatedRequest => ({
  actions: ['iam:CreateRole'],
  resources: [exampleResource(`arn:${place.partition}:${OWN_ROLE}`, place)],
  context: requestTags(place.tags),
})

function isNeeded({ action, resource }: Permission, { ownRole, endpoints = true }: PlannedRun): boolean {
  if (OPTIONAL_ACTIONS.some((pattern) => pattern.test(action))) return false
  if (OWN_MACHINE_ACTIONS.includes(action)) return false
  if (resource.startsWith('iam::') && !ownRole) return false
  return endpoints || !ENDPOINT_ACTION.test(action)
}

/** Only leases must be read by their path. Other parameters can be listed instead. */
const narrowToLeases = (permission: Permission): Permission =>
  permission.action === 'ssm:GetParametersByPath' ? { ...permission, resource: LEASE } : permission

/** IAM is called in another region, and all actions of a simulation have the same context. */
function splitByRegion(actions: readonly string[]): string[][] {
  const groups = [actions.filter(isIam), actions.filter((action) => !isIam(action))]
  return groups.filter((group) => group.length > 0)
}
