import type { TargetHealth } from '../../decisions/balancer/target-health.ts'

/**
 * Sorts the ports on which a machine is a target. It `leaves` those that have another healthy target, and `stays` on the others: a target
 * group without targets refuses every connection until a new registration is complete, which takes minutes.
 */
export function leavingPorts(
  targets: readonly TargetHealth[],
  instanceId: string,
): { leaves: number[]; stays: number[] } {
  const ports = targets.filter((target) => target.instanceId === instanceId).map(({ port }) => port)
  const hasAnother = (port: number) =>
    targets.some((one) => one.port === port && one.instanceId !== instanceId && one.state === 'healthy')
  return { leaves: ports.filter(hasAnother), stays: ports.filter((port) => !hasAnother(port)) }
}
