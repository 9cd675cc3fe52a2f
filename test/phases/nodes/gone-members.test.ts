import { expect, test } from '@jest/globals'
import { bootstrapFirstServer } from '../../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { joinServers } from '../../../src/actions/join-servers/join-servers.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { inviteWith } from '../../../src/features/own-machines/invite-machines.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { deleteOrphanedNodes, findLostMembers } from '../../../src/phases/nodes/lost-machines.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { allScripts } from '../../simulator/nodes/all-scripts.ts'

/** The members of etcd as each server reports them: the real ones, and those that a test adds. */
function showMembers(
  { scripts }: Awaited<ReturnType<typeof fakeCluster>>,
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
  const cluster = await fakeCluster({ servers: 1, agents: 1 })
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
  const { context, fleet, ran, join, lines } = await fakeCluster({
    machines: 'own',
    servers: 1,
    agents: 0,
  })
  await runPhases([inviteWith({})], context)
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
  const { context, sent } = await fakeCluster({ servers: 3, agents: 0 })
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  // The first server is the survivor, and the others are new machines.
  await joinServers.run(context)
  expect(sent.flatMap(({ name, settings }) => (name === 'delete-nodes' ? settings['NAMES'] : []))).toEqual([
    'pr-42-server-2 pr-42-server-3',
  ])
})

test.each([
  ['at its address', { name: 'hv-2', privateIp: '10.0.0.1' }],
  ['with its name', { name: 'hv-1', privateIp: '10.0.0.2' }],
])('a member stays if the machine %s is off, so that its disk is unknown', async (_, server) => {
  const members = [{ name: 'hv-1-0123abcd', address: '10.0.0.1' }]
  const context = { log: { warning: () => undefined } }
  expect(await findLostMembers(context, members, { servers: [server], states: [] })).toEqual([])
})

test('a Node is only deleted if it has one of our names, and an address that no machine has', async () => {
  const { context, fleet } = await fakeCluster({ servers: 1, agents: 0, balancer: 'none' })
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  const [readyServer] = (await context.nodes()).servers
  const { nodes } = Object.values(fleet.datastores)[0]
  const staying = {
    'pr-42-agent-1': { address: readyServer.privateIp },
    'pr-42-agent-2': { address: '' },
    'pr-42-gpu-agent-1': { address: '172.31.9.8' },
  }
  Object.assign(nodes, staying, { 'pr-42-agent-3': { address: '172.31.9.9' } })
  await deleteOrphanedNodes(context, readyServer)
  expect(Object.keys(nodes)).toEqual([readyServer.name, ...Object.keys(staying)])
})

test.each([
  ['has its address, and no data', 'hv-2', '10.0.0.2', true, 1],
  ['has its address, and data', 'hv-2', '10.0.0.2', false, 0],
  ['has its name, and no data', 'hv-2', '10.0.0.9', true, 1],
  ['has neither its name nor its address', 'hv-3', '10.0.0.9', false, 1],
])('a member of etcd, when an own machine %s', async (_, name, privateIp, empty, lost) => {
  const servers = [
    { instanceId: 'mi-1', name: 'hv-1', privateIp: '10.0.0.1' },
    { instanceId: 'mi-2', name, privateIp },
  ]
  const states = [
    { node: servers[0], empty: !empty },
    { node: servers[1], empty },
  ]
  const member = { id: 'a', name: 'hv-2-0123abcd', address: '10.0.0.2' }
  expect(await findLostMembers({ log: { warning() {} } }, [member], { servers, states })).toHaveLength(lost)
})
