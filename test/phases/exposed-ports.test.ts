import { expect, test } from '@jest/globals'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../src/context/phase.ts'
import { planCluster } from '../../src/features/plan/plan-cluster.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'
import { tearDown } from './removal.ts'

/** Who may reach a port of a security group. */
const sourcesOf = (world: World, group: string, port: number) => {
  const groups = [...world.securityGroups.values()]
  const rules = groups.find(({ name }) => name === group)?.rules ?? []
  return rules
    .filter(
      ({ direction, fromPort, toPort }) => direction === 'ingress' && fromPort === port && toPort === port,
    )
    .map(({ peer }) => ('cidr' in peer ? peer.cidr : groups.find(({ id }) => id === peer.groupId)?.name))
}

const balancedPorts = (world: World) => new Set([...world.targetGroups.values()].map(({ port }) => port))

test('exposed ports reach the agents from their own ranges, and are deleted with the cluster', async () => {
  const settings = { servers: 1, agents: 2, expose: [80], 'expose-cidrs': ['203.0.113.0/24'] }
  const { context, contextOf, world } = await fakeCluster(settings)
  const { resources } = await planCluster(context)
  expect(resources).toContainEqual({
    kind: 'target group and listener',
    name: 'pr-42-80',
    change: 'create',
    detail: 'TCP 80, for the ingress controller ingress-nginx',
  })

  await runPhases([provisionNodes], context)
  const group = [...world.targetGroups.values()].find(({ port }) => port === 80)
  expect(group?.healthCheck.port).toBe('traffic-port')
  const agents = [...world.instances.values()].filter(
    ({ id }) => world.tags.get(id)?.['rke2-action:role'] === 'agent',
  )
  const targets = [...(group?.targets.values() ?? [])]
  expect(new Set(targets.map(({ id }) => id))).toEqual(new Set(agents.map(({ id }) => id)))
  expect(sourcesOf(world, 'pr-42-balancer', 80)).toEqual(['172.31.0.0/16', '203.0.113.0/24'])
  expect(sourcesOf(world, 'pr-42-balancer', 6443)).toEqual(['172.31.0.0/16'])
  expect(sourcesOf(world, 'pr-42-nodes', 80)).toEqual(['pr-42-balancer'])

  // An existing cluster gets more ports.
  await runPhases([provisionNodes], contextOf({ expose: [80, 30_080] }))
  expect(balancedPorts(world)).toEqual(new Set([80, 6443, 9345, 30_080]))
  expect(world.loadBalancers.size).toBe(1)

  await tearDown(context)
  expect([world.loadBalancers.size, world.targetGroups.size, world.listeners.size]).toEqual([0, 0, 0])
})
