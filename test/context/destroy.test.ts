import { expect, test } from '@jest/globals'
import { AwsFault } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import {
  ClusterKeptError,
  permitDeletion,
  permitExpiry,
  permitRecovery,
  permitRemoval,
  reasonToRemove,
} from '../../src/context/destroy.ts'
import { removeNode } from '../../src/features/scale/remove-node.ts'
import { reason, SMALLER } from '../phases/removal.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

// The callers decide first, so no command reaches these guards unless its decision is wrong or out of date.

const denied = () => new AwsFault('UnauthorizedOperation', 'not authorized')

const OTHER_SOURCES = ['DescribeSecurityGroups', 'DescribeVolumes', 'DescribeNetworkInterfaces', 'GetRole']

async function provisioned() {
  const cluster = await fakeCluster({ servers: 1, agents: 1, balancer: 'none' })
  await provisionNodes.run(cluster.context)
  return cluster
}

test('a cluster whose expiry was extended after a sweep’s decision is kept, unless the user names it', async () => {
  const context = { ...(await provisioned()).context, cluster: 'pr-42' }
  await expect(permitDeletion({ ...context, reason: { because: 'expired' } })).rejects.toThrow(
    ClusterKeptError,
  )
  await expect(permitDeletion({ ...context, reason })).resolves.toMatchObject({ reason })
})

test('a cluster is only deleted if a service has shown that it is not protected', async () => {
  const { context, failCall } = await provisioned()
  const permit = () => permitDeletion({ ...context, cluster: 'pr-42', reason })
  failCall('DescribeInstances', denied)
  await expect(permit()).resolves.toMatchObject({ reason })
  for (const call of [...OTHER_SOURCES, 'ListTagsForResource']) failCall(call, denied)
  await expect(permit()).rejects.toFailWith('aws-refused', 'not authorized')
})

test('a node is not removed without a size for its role, nor if no server would stay', async () => {
  const { context, nextRun, calls } = await provisioned()
  const { servers, agents } = await context.nodes()
  const run = await nextRun({ servers: 1 })
  expect(() => permitRemoval(run, agents[0])).toThrow('nobody has asked to remove pr-42-agent-1')
  calls.clear()
  await expect(removeNode(run, servers[0], { staying: [], isUp: true })).rejects.toThrow(
    'no server would be left',
  )
  expect([...calls.keys()]).toEqual([])
})

test.each([undefined, '', 'pr-4', 'yes'])('a recovery is not confirmed by %j', (confirm) => {
  expect(() => permitRecovery({ spec: { clusterName: 'pr-42' } }, confirm)).toThrow('is not confirmed')
})

test('only an earlier expiry needs a reason', () => {
  expect(() => permitExpiry({ from: 2000, to: 1000 })).toThrow('nobody has asked to move the expiry')
  const tags = { 'rke2-action:expires-at': '1970-01-01T00:00:01Z' }
  expect(permitExpiry({ from: 2000, to: 1000 }, reason).tags).toEqual(tags)
  expect(permitExpiry({ from: 0, to: 1000 }).tags).toEqual(tags)
})

test('a service that shows nothing of a cluster has not shown that it is not protected', async () => {
  const { context, world, failCall } = await provisioned()
  world.parameters.clear()
  failCall('DescribeInstances', denied)
  for (const call of OTHER_SOURCES) failCall(call, denied)
  await expect(permitDeletion({ ...context, cluster: 'pr-42', reason })).rejects.toFailWith('aws-refused')
})

test('a number of agents is no reason to remove a server', () => {
  const run = { changes: SMALLER }
  expect(reasonToRemove(run, { role: 'agent', instanceId: 'i-1' })).toEqual({
    because: 'named',
    by: 'agents',
  })
  expect(reasonToRemove(run, { role: 'server', instanceId: 'i-2' })).toBeUndefined()
})
