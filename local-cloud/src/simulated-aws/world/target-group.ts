export interface HealthCheck {
  /** `traffic-port` or a number. */
  port: string
  /** The request, and the status codes that pass: `200,400-499`. Without it the check is a TCP handshake. */
  https?: { path: string; codes: string }
  intervalSeconds: number
  timeoutSeconds: number
  healthyThreshold: number
  unhealthyThreshold: number
}

/** Result of the health checks of a target so far. */
export interface CheckResult {
  verdict: 'initial' | 'healthy' | 'unhealthy'
  /** Consecutive checks that contradict the verdict (before the first verdict: consecutive checks with the same result). */
  streak: { passed: boolean; length: number }
}

export interface Target {
  /** Instance id, or an address for target type `ip`. */
  id: string
  port: number
  address: string
  zone: string
  /** Milliseconds since the epoch. */
  registeredAt: number
  /** End of connection draining, after which the target is removed. Undefined while registered. */
  drainsUntil: number | undefined
  /** Whether the load balancer has yet to learn of the deregistration, and still sends new connections. */
  isStillRouted?: boolean
  /** When a healthy target gets the next request of an HTTPS check, in milliseconds since the epoch. */
  nextRequestAt?: number
  check: CheckResult
}

export interface TargetGroup {
  arn: string
  name: string
  port: number
  targetType: 'instance' | 'ip'
  vpcId: string
  healthCheck: HealthCheck
  attributes: Readonly<Record<string, string>>
  /** The fault `https-check-fails`. */
  failsHandshakes?: boolean
  /** By `id:port`. */
  targets: ReadonlyMap<string, Target>
}

export const UNCHECKED: CheckResult = { verdict: 'initial', streak: { passed: true, length: 0 } }

/** The defaults of CreateTargetGroup for TCP. */
export const HEALTH_CHECK: HealthCheck = {
  port: 'traffic-port',
  intervalSeconds: 30,
  timeoutSeconds: 10,
  healthyThreshold: 5,
  unhealthyThreshold: 2,
}

/** AWS's defaults; the client's address is preserved for instance targets only. */
export const targetGroupAttributes = (targetType: 'instance' | 'ip'): Record<string, string> => ({
  'deregistration_delay.timeout_seconds': '300',
  'deregistration_delay.connection_termination.enabled': 'false',
  'load_balancing.cross_zone.enabled': 'use_load_balancer_configuration',
  'preserve_client_ip.enabled': targetType === 'instance' ? 'true' : 'false',
  'proxy_protocol_v2.enabled': 'false',
  'stickiness.enabled': 'false',
  'stickiness.type': 'source_ip',
  'target_health_state.unhealthy.connection_termination.enabled': 'true',
})

/** The verdict after one more check. It changes once enough consecutive checks contradict it. */
export function afterCheck(before: CheckResult, passed: boolean, settings: HealthCheck): CheckResult {
  const length = before.streak.passed === passed ? before.streak.length + 1 : 1
  const needed = passed ? settings.healthyThreshold : settings.unhealthyThreshold
  const turned = passed ? 'healthy' : 'unhealthy'
  return { verdict: length >= needed ? turned : before.verdict, streak: { passed, length } }
}

/** Whether a status is among codes such as `200,400-499`. */
export const matchesCodes = (status: number, codes: string): boolean =>
  codes.split(',').some((range) => {
    const [first = 0, last = first] = range.split('-').map(Number)
    return status >= first && status <= last
  })
