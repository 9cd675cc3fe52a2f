/** The health of a target, as its load balancer reports it. */
export interface TargetHealth {
  readonly instanceId: string
  readonly port: number
  /** initial, healthy, unhealthy, unhealthy.draining, unused, draining, unavailable. */
  readonly state: string
  readonly reason: string
  readonly description: string
  /** How long checks must pass before the target is healthy. Set only for slow health checks, such as `health-check: classic`. */
  readonly healthySeconds?: number
}

/**
 * Whether a target is a terminated instance that is no longer part of the cluster. AWS keeps listing it for a while, and
 * sends it no connections.
 */
export const isTerminatedTarget = (
  { instanceId, state, reason }: TargetHealth,
  servers: readonly { instanceId: string }[],
): boolean =>
  state === 'unused' &&
  reason === 'Target.InvalidState' &&
  !servers.some((server) => server.instanceId === instanceId)
