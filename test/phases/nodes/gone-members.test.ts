import { expect, test } from '@jest/globals'
import { runPhases } from '../../../src/context/phase.ts'
import { inviteMachines } from '../../../src/features/own-machines/phases/invite-machines.ts'
import { bootstrapFirstServer } from '../../../src/phases/bootstrap-first-server.ts'
import { clusterPhases } from '../../../src/phases/cluster.ts'
import { joinServers } from '../../../src/phases/join-servers.ts'
import { provisionNodes } from '../../../src/phases/provision-nodes.ts'
import { allScripts } from '../../simulator/nodes/all-scripts.ts'
import { recordedCluster } from '../../simulator/recorded-cluster.ts'

/** The members of etcd as each server reports them: the real ones, and those that a test adds. */
function showMembers(
  { scripts }: Awaited<ReturnType<typeof recordedCluster>>,
  ...more: { name: string; address: string }[]
) {
  scripts['await-server'] = (on) => {
    const status = allScripts['await-server'](on)
    return {
      ...status,
      members: [...status.members, ...more.map((one) => ({ id: '7', learner: false, ...one }))],
    }
  }
}

test('a member is removed when EC2 has no machine with its address, and stays when only our tag is missing', async () => {
  const cluster = await recordedCluster({ servers: 1, agents: 1 })
  const { context, ran, lines, world } = cluster
  await runPhases(clusterPhases, context)
  const [agent] = (await context.nodes()).agents

  world.tags.delete(agent?.instanceId ?? '')
  showMembers(cluster, { name: 'pr-42-server-2-0a1b2c3d', address: agent?.privateIp ?? '' })
  await joinServers.run(context)
  expect(ran(/remove-member/)).toHaveLength(0)
  expect(lines.join('\n')).toMatch(
    /warning .*pr-42-server-2-0a1b2c3d .* stays: i-\w+ has this address, but not the tags/,
  )
  showMembers(cluster, { name: 'pr-42-server-3-0a1b2c3d', address: '172.31.9.9' })
  await joinServers.run(context)
  expect(ran(/remove-member/)).toHaveLength(1)
})

test('a machine of the user’s own with another address keeps its member', async () => {
  const { context, fleet, ran, join, lines } = await recordedCluster({
    machines: 'own',
    servers: 1,
    agents: 0,
  })
  await runPhases([inviteMachines], context)
  await join('hv-1', 'server')
  await runPhases(clusterPhases, context)
  Object.values(fleet.datastores)[0].members[0].address = '100.64.0.17'
  await joinServers.run(context)
  expect(ran(/remove-member/)).toHaveLength(0)
  expect(lines.join('\n')).toMatch(
    /warning .*hv-1-0123abcd .* stays: hv-1 has its data, and now has the address 192\.168\.10\.10/,
  )
})

test('after a cluster reset, the Nodes of former servers go before new machines join', async () => {
  const { context, sent } = await recordedCluster({ servers: 3, agents: 0 })
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  // The first server is the survivor, and the others are new machines.
  await joinServers.run(context)
  expect(sent.flatMap(({ name, settings }) => (name === 'delete-nodes' ? settings['NAMES'] : []))).toEqual([
    'pr-42-server-2 pr-42-server-3',
  ])
})
