import { expect, test } from '@jest/globals'
import { bootstrapFirstServer } from '../../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { joinAgents } from '../../../src/actions/join-agents/join-agents.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

test('a server whose data is for another address is reported at once, and nothing starts', async () => {
  const { context, amend, ran } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes], context)
  const otherData = 'RKE2 has data for the address 10.0.0.7, but this machine has 10.0.0.9'
  amend('await-server', () => ({ name: 'old', unit: 'activating', restarts: 9, data: true, otherData }))
  await expect(runPhases([bootstrapFirstServer], context)).rejects.toFailWith(
    'foreign-node-data',
    'pr-42-server-1',
    otherData,
    /keep its data.*never ran RKE2/,
  )
  expect(ran(/^(install|start|join)-/)).toEqual([])
})

test('values that a new cluster can’t have are rejected before anything is created', async () => {
  const { context, world } = await fakeCluster({
    servers: 1,
    agents: 0,
    'cilium-values': { prometheus: { enabled: true, serviceMonitor: { enabled: true } } },
  })
  await expect(runPhases([provisionNodes], context)).rejects.toMatchObject({
    message: expect.stringContaining('prometheus.serviceMonitor.enabled'),
    hint: expect.stringContaining('install-cilium'),
  })
  expect(world.instances.size).toBe(0)
})

test('the API server’s policies are on the node before it starts', async () => {
  const { context, contextOf, sent } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes], context)
  await runPhases([bootstrapFirstServer], contextOf({ 'pod-security': 'baseline' }))
  const order = sent.map(({ name }) => name)
  expect(order.indexOf('write-policies')).toBeGreaterThan(0)
  expect(order.indexOf('write-policies')).toBeLessThan(order.indexOf('start-first-server'))
})

test('a warning says which pods stay Pending when all nodes have taints', async () => {
  const { context, lines } = await fakeCluster({
    servers: 1,
    agents: 1,
    'agent-taints': ['dedicated=ci:NoSchedule'],
  })
  await runPhases([provisionNodes, bootstrapFirstServer, joinAgents], context)
  expect(lines.join('\n')).toContain('every node has a taint')
})
