import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { clusterSpec } from '../../../src/settings/table/spec.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const ONE = { servers: 1, agents: 0, balancer: 'none' }

test('balancer: none creates no load balancer, and opens the API of the servers to the VPC', async () => {
  const { context, world } = await fakeCluster(ONE)
  await runPhases(clusterPhases, context)
  expect([world.loadBalancers.size, world.targetGroups.size]).toEqual([0, 0])
  const own = [...world.securityGroups.values()].filter(({ name }) => name !== 'default')
  expect(own.map(({ name }) => name)).toEqual(['pr-42-nodes'])
  const cidrs = JSON.stringify(own)
  expect(cidrs).toContain('172.31.0.0/16')
})

test('a cluster keeps the balancer that it was created with, and a run that asks for another is refused', async () => {
  const { nextRun, world } = await fakeCluster()
  await provisionNodes.run(await nextRun(ONE))
  await expect(nextRun({ ...ONE, balancer: 'nlb' })).rejects.toFailWith('settings-invalid', 'none → nlb')
  expect(world.loadBalancers.size).toBe(0)
})

test('the plan names no load balancer', async () => {
  const { context } = await fakeCluster(ONE)
  const { resources, time } = await planCluster(context)
  expect(JSON.stringify([resources, time])).not.toContain('balancer')
})

test('settings of the load balancer are refused where there is none', () => {
  const asked = { ...ONE, 'load-balancer': 'internet-facing', 'allowed-cidrs': ['203.0.113.0/24'] }
  const read = clusterSpec({ 'cluster-name': 'pr-42', ...asked, 'health-check': 'classic' })
  expect('faults' in read && read.faults.map(({ input }) => input)).toEqual(['load-balancer', 'health-check'])
})
