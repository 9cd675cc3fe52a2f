import type { Context } from '../../context/context.ts'
import type { TargetHealth } from '../../decisions/balancer/target-health.ts'
import { TARGETS_HEALTHY_SECONDS } from '../../decisions/failures/expected-time.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { notYet, waitForTargets } from '../../phases/balancer/await-registration.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { Balancer, BalancerState } from '../../platform/balancer/balancer.ts'
import { onAws } from '../../runtime/advice.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { checkTraffic } from './drain-scripts.ts'

/** The targets of all ports. */
export const allTargets = ({ targets = [], exposed = [] }: BalancerState): TargetHealth[] => [
  ...targets,
  ...exposed,
]

// By AWS's guide a draining target gets no new connections. Users have measured two minutes, whatever the deregistration delay and the
// target's state (github.com/aws/containers-roadmap, issue 470), and AWS support has named up to 300 s.
const LEAVE_SECONDS = 300
// Test connections per server and address. They all miss a server that still gets its share less than once in a thousand times.
const CONNECTIONS_PER_SERVER = 7

/**
 * Waits until a machine that was taken out of the load balancer is drained, and until new connections no longer reach its API server.
 * After five minutes it warns and returns: clients retry, so that is no reason to stop.
 * @param servers how many servers shared the connections; 0 for a machine without a running API server
 */
export async function awaitNoTraffic(
  context: Context,
  balancer: Balancer,
  node: ClusterNode,
  servers: number,
): Promise<void> {
  const missing = async () => {
    const state = await balancer.readState(context)
    const own = allTargets(state).filter(({ instanceId }) => instanceId === node.instanceId)
    if (own.some((target) => target.state === 'draining')) return 'the target is draining'
    if (!servers) return ''
    const script = checkTraffic(state, servers * CONNECTIONS_PER_SERVER)
    const [outcome] = await context.runner.run(script, [node])
    if (!outcome?.ok) return 'the server does not report whether it receives connections'
    return outcome.answer.reached ? 'new connections still reach the server' : ''
  }
  const left = await waitFor({
    ...context,
    ...currentCloud().slowPolling,
    what: `the load balancer’s connections to ${node.name} to close`,
    withinSeconds: LEAVE_SECONDS,
    next: '',
    probe: async (secondsLeft) => {
      const reason = await missing()
      return reason && secondsLeft ? { notYet: reason } : { done: reason }
    },
  })
  if (left)
    context.log.warning(
      `${node.name} was taken out of the load balancer ${LEAVE_SECONDS} s ago, but ${left}: some requests may fail`,
    )
}

/** Waits until a server is a healthy target on these ports. @throws UserError after twice the longest registration that AWS has named */
export const awaitHealthyTarget = (
  context: Context,
  balancer: Balancer,
  server: ClusterNode,
  ports: readonly number[],
): Promise<void> =>
  waitForTargets({
    ...context,
    what: `${server.name} to become a healthy target of the load balancer`,
    withinSeconds: 2 * TARGETS_HEALTHY_SECONDS[1],
    next: onAws(
      `Check that ${server.name} listens on these ports, and that its security group allows traffic from the load balancer. Then run ${thisStep()} again.`,
      `Check that ${server.name} listens on these ports, and that its firewall allows traffic from both load balancers. Then run ${thisStep()} again.`,
    ),
    probe: async () => {
      const own = allTargets(await balancer.readState(context)).filter(
        ({ instanceId }) => instanceId === server.instanceId,
      )
      const missing = ports.flatMap((port) => {
        const state = own.find((target) => target.port === port)?.state ?? 'not registered'
        return state === 'healthy' ? [] : [`port ${port} is ${state}`]
      })
      return missing.length
        ? notYet(
            missing.join(', '),
            own.filter(({ state }) => state === 'initial'),
          )
        : { done: undefined }
    },
  })
