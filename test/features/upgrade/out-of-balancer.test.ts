import { expect, test } from '@jest/globals'
import { runPhases } from '../../../src/context/phase.ts'
import { BALANCED_PORTS } from '../../../src/decisions/network/port-matrix.ts'
import type { ClusterNode } from '../../../src/decisions/state/nodes.ts'
import { allTargets, awaitHealthyTarget } from '../../../src/features/drain/await-traffic.ts'
import { inviteWith } from '../../../src/features/own-machines/invite-machines.ts'
import { returnToBalancer, withoutTraffic } from '../../../src/features/upgrade/out-of-balancer.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { deregisterTargets } from '../../../src/platform/balancer/target-groups.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { startRke2, stopRke2 } from '../../simulator/nodes/machine.ts'

/** A running cluster whose targets are all healthy. */
async function running(settings: Record<string, unknown> = {}) {
  const cluster = await fakeCluster({ servers: 3, agents: 0, ...settings })
  const { context } = cluster
  await runPhases(clusterPhases, context)
  const [balancer, { servers }] = await Promise.all([context.balancer(), context.nodes()])
  const ports = [...BALANCED_PORTS, ...context.spec.expose]
  if (balancer) for (const one of servers) await awaitHealthyTarget(context, balancer, one, ports)
  const [server] = servers as [ClusterNode]
  const targetsOf = async ({ instanceId }: ClusterNode) =>
    allTargets(await balancer.readState(context))
      .filter((target) => target.instanceId === instanceId)
      .map(({ port, state }) => `${port} ${state}`)
  return { ...cluster, balancer, servers, server, targetsOf }
}

const HEALTHY = ['6443 healthy', '9345 healthy']
const fails = () => Promise.reject(new Error('RKE2 does not start'))

test('a server restarts only when no port and no new connection reaches it, and is healthy afterwards', async () => {
  const { context, scripts, server, targetsOf } = await running({ expose: [80] })
  const reached = [true, true, false]
  scripts['check-traffic'] = () => ({ reached: reached.shift() })
  const seen: unknown[] = []
  await withoutTraffic(context, server, async () => void seen.push(await targetsOf(server), reached.length))
  expect(seen).toEqual([[], 0])
  expect(await targetsOf(server)).toEqual([...HEALTHY, '80 healthy'])
})

test('the caller may do other work while the load balancer registers a server again', async () => {
  const { context, server, targetsOf } = await running()
  const awaitReturn = await withoutTraffic(context, server, async () => {})
  expect(await targetsOf(server)).toEqual(['6443 initial', '9345 initial'])
  await awaitReturn()
  expect(await targetsOf(server)).toEqual(HEALTHY)
})

test('the last healthy target stays in', async () => {
  const { context, balancer, lines, server, servers, targetsOf } = await running()
  const others = servers.slice(1).map(({ instanceId }) => instanceId)
  for (const { arn } of balancer.targetGroups) await deregisterTargets(context.aws.elb, arn, others)
  const seen: unknown[] = []
  await withoutTraffic(context, server, async () => void seen.push(...(await targetsOf(server))))
  expect(seen).toEqual(HEALTHY)
  expect(lines.join('\n')).toMatch(/server-1 stays in the load balancer while it restarts/)
})

test('after a failure a server is put back only once its API is ready', async () => {
  const { context, lines, fleet, server, targetsOf } = await running()
  await expect(withoutTraffic(context, server, fails)).rejects.toThrow('RKE2 does not start')
  expect(await targetsOf(server)).toHaveLength(2)

  const breaks = () => {
    stopRke2(fleet.machines[server.instanceId])
    return fails()
  }
  await expect(withoutTraffic(context, server, breaks)).rejects.toThrow('RKE2 does not start')
  expect(lines.join('\n')).toMatch(/server-1 stays out of the load balancer: its API is not ready/)
  await returnToBalancer(context)
  expect(await targetsOf(server)).toEqual([])

  startRke2(fleet.machines[server.instanceId])
  await returnToBalancer(context)
  expect(await targetsOf(server)).toEqual(HEALTHY)
})

test('an endpoint of the user’s own is named, and the server restarts', async () => {
  const { context, lines, server } = await running({ balancer: 'none', 'tls-san': ['api.example.com'] })
  await expect(withoutTraffic(context, server, fails)).rejects.toThrow('RKE2 does not start')
  expect(lines.join('\n')).toMatch(/api\.example\.com: not managed by rke2-action/)
})

test('both machines of a pair leave a server out, and get it back after a failure that left it out', async () => {
  const settings = { servers: 3, agents: 0, topology: 'datacenter', 'balancer-address': '192.168.10.5' }
  const site = await fakeCluster({ machines: 'own', ...settings })
  const { context, fleet } = site
  const upstreams = () =>
    Object.values(fleet.machines).flatMap(({ disk }) => (disk.balancer ? [disk.balancer.servers] : []))
  await runPhases([inviteWith({})], context)
  for (const at of [1, 2, 3, 4, 5]) await site.join(`hv-${at}`, at <= 3 ? 'server' : 'balancer')
  await runPhases(clusterPhases, context)
  const { servers } = await context.nodes()
  const [server] = servers as [ClusterNode]
  const all = servers.map(({ privateIp }) => privateIp)

  const seen: unknown[] = []
  await withoutTraffic(context, server, async () => void seen.push(...upstreams()))
  expect(seen).toEqual([all.slice(1), all.slice(1)])
  expect(upstreams()).toEqual([all, all])

  const breaks = () => {
    stopRke2(fleet.machines[server.instanceId])
    return fails()
  }
  await expect(withoutTraffic(context, server, breaks)).rejects.toThrow('RKE2 does not start')
  expect(upstreams()).toEqual([all.slice(1), all.slice(1)])
  startRke2(fleet.machines[server.instanceId])
  await returnToBalancer(context)
  expect(upstreams()).toEqual([all, all])
})

test('a server that is still draining after an interrupted run is put back', async () => {
  const { context, balancer, server, targetsOf } = await running()
  for (const { arn } of balancer.targetGroups)
    await deregisterTargets(context.aws.elb, arn, [server.instanceId])
  expect(await targetsOf(server)).toEqual(['6443 draining', '9345 draining'])
  await returnToBalancer(context)
  expect(await targetsOf(server)).toEqual(HEALTHY)
})
