import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../src/context/phase.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

test('ports between nodes are opened in their security group, on a second run too', async () => {
  const { context, contextOf, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  const isOpen = (port: number) =>
    [...world.securityGroups.values()]
      .filter(({ name }) => name === 'pr-42-nodes')
      .some(({ id, rules }) =>
        rules.some(({ fromPort, peer }) => fromPort === port && 'groupId' in peer && peer.groupId === id),
      )
  await runPhases([provisionNodes], context)
  expect([isOpen(10_250), isOpen(9100)]).toEqual([true, false])
  await runPhases([provisionNodes], contextOf({ 'ports-between-nodes': ['9100'] }))
  expect(isOpen(9100)).toBe(true)
  await runPhases([provisionNodes], contextOf({ 'rke2-server-config': { 'etcd-expose-metrics': true } }))
  expect(lines.join('\n')).toContain('"etcd-expose-metrics" listens on port 2381 of the nodes')
})
