import { expect, test } from '@jest/globals'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { inviteMachines } from '../../../src/features/own-machines/phases/invite-machines.ts'
import { clusterPhases } from '../../../src/phases/cluster.ts'
import { joinServers } from '../../../src/phases/join-servers.ts'
import { provisionNodes } from '../../../src/phases/provision-nodes.ts'
import { recordedCluster } from '../recorded-cluster.ts'
import type { Machines } from '../recorded-machines.ts'
import { recordedSite } from '../recorded-site.ts'

type Member = { name: string; address: string }

/** From now on every server that has joined sees these members of etcd. */
function showMembers(machines: Machines, members: readonly Member[]) {
  machines.answers['remove-member'] = () => ({ exitCode: 0, stdout: '{"by":"node"}\n' })
  machines.answers['await-server'] = ({ instanceId }) => {
    const up = machines.started.has(instanceId)
    const status = {
      name: '',
      unit: up ? 'active' : 'inactive',
      restarts: 0,
      etcd: up,
      readyz: up,
      voter: up,
    }
    const all = members.map((one, at) => ({ id: `${at}`, learner: false, ...one }))
    return {
      exitCode: 0,
      stdout: `${JSON.stringify({ ...status, data: up, tail: '', members: up ? all : [] })}\n`,
    }
  }
}

const ranOf = ({ ran }: Machines, script: string) =>
  ran.filter((line) => line.startsWith(`${script} `)).length

const addressOf = async (context: Context) => (await context.nodes()).servers[0]?.privateIp ?? ''

test('a member is removed when EC2 has no machine with its address, and stays when only our tag is missing', async () => {
  const { context, machines, lines, world } = await recordedCluster({ servers: 1, agents: 1 })
  await runPhases(clusterPhases, context)
  const own = { name: 'pr-42-server-1-0a1b2c3d', address: await addressOf(context) }
  const [agent] = (await context.nodes()).agents
  const untagged = { name: 'pr-42-server-2-0a1b2c3d', address: agent?.privateIp ?? '' }
  world.tags.delete(agent?.instanceId ?? '')
  showMembers(machines, [own, untagged])
  await joinServers.run(context)
  expect(ranOf(machines, 'remove-member')).toBe(0)
  expect(lines.join('\n')).toMatch(
    /warning .*pr-42-server-2-0a1b2c3d .* stays: i-\w+ has this address, but not the tags/,
  )
  showMembers(machines, [own, { name: 'pr-42-server-3-0a1b2c3d', address: '172.31.9.9' }])
  await joinServers.run(context)
  expect(ranOf(machines, 'remove-member')).toBe(1)
})

test('a machine of the user’s own with another address keeps its member', async () => {
  const { context, machines, join, lines } = await recordedSite({ servers: 1, agents: 0 })
  await runPhases([inviteMachines], context)
  await join('hv-1', 'server')
  await runPhases(clusterPhases, context)
  showMembers(machines, [{ name: 'hv-1-0a1b2c3d', address: '100.64.0.17' }])
  await joinServers.run(context)
  expect(ranOf(machines, 'remove-member')).toBe(0)
  expect(lines.join('\n')).toMatch(
    /warning .*hv-1-0a1b2c3d .* stays: hv-1 has its data, and now has the address 192\.168\.10\.10/,
  )
})

test('after a cluster reset, the Nodes of former servers go before new machines join', async () => {
  const { context, machines } = await recordedCluster({ servers: 3, agents: 0 })
  await provisionNodes.run(context)
  const [survivor] = (await context.nodes()).servers
  machines.started.add(survivor?.instanceId ?? '')
  showMembers(machines, [{ name: `${survivor?.name}-0a1b2c3d`, address: survivor?.privateIp ?? '' }])
  const deleted: string[] = []
  machines.answers['delete-nodes'] = ({ commands }) => {
    const script = Buffer.from(/printf %s (\S+)/.exec(commands[0] ?? '')?.[1] ?? '', 'base64').toString()
    deleted.push(/^export NAMES='(.*)'$/m.exec(script)?.[1] ?? '')
    return { exitCode: 0, stdout: '{"missing":"","deleted":[]}\n' }
  }
  await joinServers.run(context)
  expect(deleted).toEqual(['pr-42-server-2 pr-42-server-3'])
})
