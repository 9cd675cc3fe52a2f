import type { InstanceState } from './instance.ts'
import type { LoadBalancer } from './load-balancer.ts'
import type { Target } from './target-group.ts'

export interface TargetHealth {
  state: 'initial' | 'healthy' | 'unhealthy' | 'unused' | 'draining'
  reason?: string
  description?: string
}

export interface TargetContext {
  /** The balancer that has a listener for the target group. */
  balancer: LoadBalancer | undefined
  /** State of the target's instance; undefined for an IP target. */
  instance: InstanceState | undefined
  /** Milliseconds since the epoch. */
  now: number
  /** How long a registration takes, in milliseconds. */
  registrationMs: number
}

/** A target's health as in DescribeTargetHealth, with AWS's own descriptions. */
export function targetHealth(target: Target, context: TargetContext): TargetHealth {
  if (target.drainsUntil !== undefined)
    return explain('draining', 'Target.DeregistrationInProgress', 'Target deregistration is in progress')
  return unused(target, context) ?? pendingHealth(target, context) ?? checkedHealth(target)
}

const explain = (state: TargetHealth['state'], reason: string, description: string): TargetHealth => ({
  state,
  reason,
  description,
})

function unused(target: Target, { balancer, instance }: TargetContext): TargetHealth | undefined {
  if (!balancer)
    return explain(
      'unused',
      'Target.NotInUse',
      'Target group is not configured to receive traffic from the load balancer',
    )
  if (instance !== undefined && instance !== 'running')
    return explain('unused', 'Target.InvalidState', `Target is in the ${instance} state`)
  if (!balancer.nodes.some(({ zone }) => zone === target.zone))
    return explain(
      'unused',
      'Target.NotInUse',
      'Target is in an Availability Zone that is not enabled for the load balancer',
    )
  return undefined
}

function pendingHealth(target: Target, context: TargetContext): TargetHealth | undefined {
  const { balancer, now, registrationMs } = context
  if (balancer?.state === 'provisioning' || now < target.registeredAt + registrationMs)
    return explain('initial', 'Elb.RegistrationInProgress', 'Target registration is in progress')
  if (target.check.verdict === 'initial')
    return explain('initial', 'Elb.InitialHealthChecking', 'Initial health checks in progress')
  return undefined
}

const checkedHealth = ({ check }: Target): TargetHealth =>
  check.verdict === 'healthy'
    ? { state: 'healthy' }
    : explain('unhealthy', 'Target.FailedHealthChecks', 'Health checks failed')

/** Health checks begin when the registration has completed. */
export const isCheckable = ({ state, reason }: TargetHealth) =>
  state === 'healthy' || state === 'unhealthy' || reason === 'Elb.InitialHealthChecking'

/** The health by which connections are routed: a healthy target still gets them for a while after its deregistration. */
export function routedHealth(target: Target, context: TargetContext): TargetHealth {
  const before = target.isStillRouted && targetHealth({ ...target, drainsUntil: undefined }, context)
  return before && before.state === 'healthy' ? before : targetHealth(target, context)
}
