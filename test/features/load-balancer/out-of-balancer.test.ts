import { expect, test } from '@jest/globals'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { BALANCED_PORTS } from '../../../src/decisions/network/port-matrix.ts'
import type { ClusterNode } from '../../../src/decisions/state/nodes.ts'
import { allTargets, awaitHealthyTarget } from '../../../src/features/load-balancer/phases/await-traffic.ts'
import {
  returnToBalancer,
  withoutTraffic,
} from '../../../src/features/load-balancer/phases/out-of-balancer.ts'
import { deregisterTargets } from '../../../src/features/load-balancer/platform/target-groups.ts'
import { inviteMachines } from '../../../src/features/own-machines/phases/invite-machines.ts'
import { clusterPhases } from '../../../src/phases/cluster.ts'
import { recordedCluster } from '../../phases/recorded-cluster.ts'
import { recordedSite } from '../../phases/recorded-site.ts'

const json = (value: unknown) => ({ exitCode: 0, stdout: `${JSON.stringify(value)}\n` })

/** A running cluster whose targets are all healthy. */
async function running(settings: Record<string, unknown> = {}) {
  const cluster = await recordedCluster({ servers: 3, agents: 0, ...settings })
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
  const { context, machines, server, targetsOf } = await running({ expose: [80] })
  const reached = [true, true, false]
  machines.answers['check-traffic'] = () => json({ reached: reached.shift() })
  const seen: unknown[] = []
  await withoutTraffic(context, server, async () => void seen.push(await targetsOf(server), reached.length))
  expect(seen).toEqual([[], 0])
  expect(await targetsOf(server)).toEqual([...HEALTHY, '80 healthy'])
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
  const { context, lines, machines, server, targetsOf } = await running()
  await expect(withoutTraffic(context, server, fails)).rejects.toThrow('RKE2 does not start')
  expect(await targetsOf(server)).toHaveLength(2)

  const breaks = () => {
    machines.started.delete(server.instanceId)
    return fails()
  }
  await expect(withoutTraffic(context, server, breaks)).rejects.toThrow('RKE2 does not start')
  expect(lines.join('\n')).toMatch(/server-1 stays out of the load balancer: its API is not ready/)
  await returnToBalancer(context)
  expect(await targetsOf(server)).toEqual([])

  machines.started.add(server.instanceId)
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
  const site = await recordedSite(settings)
  const { machines } = site
  const upstreams = new Map<string, string[]>()
  const context: Context = {
    ...site.context,
    runner: {
      run(script, nodes) {
        if (script.name === 'configure-balancer')
          upstreams.set(nodes[0].instanceId, script.settings['NGINX_CONFIG'].match(/[\d.]+(?=:6443)/g))
        return site.context.runner.run(script, nodes)
      },
    },
  }
  machines.answers['check-side'] = ({ instanceId }) =>
    json({ nginx: true, keepalived: true, active: true, servers: upstreams.get(instanceId) })
  await runPhases([inviteMachines], context)
  for (const at of [1, 2, 3, 4, 5]) await site.join(`hv-${at}`, at <= 3 ? 'server' : 'balancer')
  await runPhases(clusterPhases, context)
  const { servers } = await context.nodes()
  const [server] = servers as [ClusterNode]
  const all = servers.map(({ privateIp }) => privateIp)

  const seen: unknown[] = []
  await withoutTraffic(context, server, async () => void seen.push(...upstreams.values()))
  expect(seen).toEqual([all.slice(1), all.slice(1)])
  expect([...upstreams.values()]).toEqual([all, all])

  const breaks = () => {
    machines.started.delete(server.instanceId)
    return fails()
  }
  await expect(withoutTraffic(context, server, breaks)).rejects.toThrow('RKE2 does not start')
  expect([...upstreams.values()]).toEqual([all.slice(1), all.slice(1)])
  machines.started.add(server.instanceId)
  await returnToBalancer(context)
  expect([...upstreams.values()]).toEqual([all, all])
})
