import type { EgressLimit, FirewallRule, Hypervisor } from '../../machines/hypervisor.ts'
import { balancersOf, namesOf, type Route } from '../world/balancers.ts'
import { egressLimitsOf } from '../world/egress-limits.ts'
import { firewallOf } from '../world/firewall.ts'
import type { LoadBalancer } from '../world/load-balancer.ts'
import { routed, vpcOfSubnet } from '../world/routed-addresses.ts'
import { routedHealth } from '../world/target-health.ts'
import type { World } from '../world/world.ts'
import { targetContext } from './elbv2/target-context.ts'

/**
 * Applies the complete network state to the hypervisor if it has changed. Calls during a running update
 * share the next one, so that a hundred changes need two updates.
 */
export function createNetworkSync(world: World, hypervisor: Hypervisor): () => Promise<void> {
  const firewall = whenChanged(([rules, limits]: [FirewallRule[], EgressLimit[]]) =>
    hypervisor.setFirewall(rules, limits),
  )
  const balancers = whenChanged(hypervisor.setBalancers)
  const names = whenChanged(async (value: Record<string, string[]>) => hypervisor.setNames(value))
  const once = async () => {
    const routes = routesOf(world)
    await firewall([routedFirewall(world), egressLimitsOf(world)])
    await balancers(balancersOf(routes))
    await names(
      namesOf(
        [...world.loadBalancers.values()].map((one) => routedBalancer(world, one)),
        routes,
      ),
    )
  }
  return coalesce(once)
}

const routedFirewall = ({ network, interfaces, securityGroups }: World): FirewallRule[] =>
  [...network.vpcs.values()].flatMap((vpc) => {
    const own = [...interfaces.values()].filter(
      ({ subnetId }) => vpcOfSubnet(network, subnetId)?.id === vpc.id,
    )
    return firewallOf(own, securityGroups).map((rule) => ({
      ...rule,
      to: routed(vpc, rule.to),
      from: routed(vpc, rule.from),
    }))
  })

const routedBalancer = ({ network }: World, balancer: LoadBalancer): LoadBalancer => ({
  ...balancer,
  nodes: balancer.nodes.map((node) => ({
    ...node,
    address: routed(vpcOfSubnet(network, node.subnetId), node.address),
  })),
})

/** Every listener with its balancer, its target group and the health of each target. */
function routesOf(world: World): Route[] {
  return [...world.listeners.values()].flatMap((listener) => {
    const balancer = world.loadBalancers.get(listener.balancerArn)
    const group = world.targetGroups.get(listener.targetGroupArn)
    if (!balancer || !group) return []
    const targets = [...group.targets.values()].map((target) => ({
      target: { ...target, address: routed(world.network.vpcs.get(group.vpcId), target.address) },
      health: routedHealth(target, targetContext(world, group, target)),
    }))
    return [{ balancer: routedBalancer(world, balancer), listener, group, targets }]
  })
}

function whenChanged<Value>(carry: (value: Value) => Promise<void>): (value: Value) => Promise<void> {
  let inForce: string | undefined
  return async (value) => {
    const text = JSON.stringify(value)
    if (text === inForce) return
    await carry(value)
    inForce = text
  }
}

function coalesce(work: () => Promise<void>): () => Promise<void> {
  let running: Promise<void> | undefined
  let next: Promise<void> | undefined
  const start = () => {
    running = work().finally(() => {
      running = undefined
    })
    return running
  }
  return () => {
    if (!running) return start()
    next ??= running
      .catch(() => {})
      .then(() => {
        next = undefined
        return start()
      })
    return next
  }
}
