import { TerminateInstancesCommand } from '@aws-sdk/client-ec2'
import { expect, test } from '@jest/globals'
import { runPhases } from '../../../src/context/phase.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

/** A cluster of 1 + 2, and the Nodes of its API. */
async function setUp() {
  const cluster = await fakeCluster()
  await runPhases(clusterPhases, await cluster.nextRun({ servers: 1, agents: 2 }))
  const { agents } = await (await cluster.nextRun()).nodes()
  return { ...cluster, agents, nodes: Object.values(cluster.fleet.datastores)[0].nodes }
}

test('the Nodes of terminated machines are deleted although no machine replaces them', async () => {
  const { nextRun, nodes, agents, lines, context } = await setUp()
  const [gone] = agents
  await context.aws.ec2.send(new TerminateInstancesCommand({ InstanceIds: [gone?.instanceId ?? ''] }))
  // etcd has lost this one already, and no machine has its address.
  nodes['pr-42-server-2'] = { ...nodes['pr-42-server-1'], address: '172.31.200.9' }
  const next = await nextRun({ agents: 1 })
  await runPhases(clusterPhases, next)
  expect(Object.keys(nodes)).toEqual(['pr-42-server-1', 'pr-42-agent-2'])
  expect(lines.join('\n')).toMatch(/deleted the Nodes of former machines: pr-42-agent-1, pr-42-server-2/)
})

test('a Node stays if a machine has its address, or if it is not ours', async () => {
  const { nextRun, nodes, agents, world, amend } = await setUp()
  // It lacks our tags, but runs.
  world.tags.delete(agents[1]?.instanceId ?? '')
  nodes['db-1'] = { ...nodes['pr-42-agent-1'], address: '10.9.9.9' }
  amend('cilium-rollout', () => ({ done: true }))
  await runPhases(clusterPhases, await nextRun({ agents: 1 }))
  expect(new Set(Object.keys(nodes))).toEqual(
    new Set(['pr-42-server-1', 'pr-42-agent-1', 'pr-42-agent-2', 'db-1']),
  )
})
