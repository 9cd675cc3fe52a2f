import { ModifyInstanceAttributeCommand } from '@aws-sdk/client-ec2'
import { expect, test } from '@jest/globals'
import { joinServers } from '../../../src/actions/join-servers/join-servers.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { planScale } from '../../../src/features/scale/remove-nodes.ts'
import { describeScale, scaleCluster, scalePlanner } from '../../../src/features/scale/scale.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { running } from '../../operations/running.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { stopRke2 } from '../../simulator/nodes/machine.ts'
import { failing } from '../../simulator/nodes/script.ts'

const scaleTo = async (context: Context, drainSeconds: number) =>
  scaleCluster(context, await planScale(context), drainSeconds)

async function setUp(settings: Record<string, unknown>) {
  const cluster = await fakeCluster()
  const { sent, fleet, nextRun } = cluster
  await runPhases(clusterPhases, await nextRun(settings))
  const members = () => Object.values(fleet.datastores)[0].members
  sent.length = 0
  const scale = async (more: Record<string, unknown>) => scaleTo(await nextRun(more), 60)
  const names = async () => {
    const { servers, agents } = await (await nextRun()).nodes()
    return [...servers, ...agents].map((node) => node.name.replace('pr-42-', ''))
  }
  const changes = () => sent.map(({ name }) => name).filter((name) => /^(drain|hand|leave|delete)/.test(name))
  return { ...cluster, members, scale, names, changes }
}

test('a cluster gets smaller, and the next run keeps that size', async () => {
  const { scale, names, changes, members, nextRun, world, lines } = await setUp({ servers: 3, agents: 2 })
  const planned = await planScale(await nextRun({ servers: 1, agents: 1 }))
  expect(describeScale(planned)).toEqual([
    expect.stringMatching(
      /^remove pr-42-agent-2 \(i-\w+, eu-west-1b\): drain it, terminate its machine, unregister it$/,
    ),
    expect.stringMatching(/^remove pr-42-server-3 \(.*\): drain it, remove it from etcd, terminate/),
    expect.stringMatching(/^remove pr-42-server-2 /),
  ])
  await scale({ servers: 1, agents: 1 })
  expect(await names()).toEqual(['server-1', 'agent-1'])
  expect(members().length).toBe(1)
  const server = ['drain-node', 'hand-over-leadership', 'leave-etcd', 'delete-nodes']
  expect(changes()).toEqual(['drain-node', 'delete-nodes', ...server, ...server])
  for (const { targets } of world.targetGroups.values()) expect(targets.size).toBe(1)
  lines.length = 0
  const next = await nextRun()
  expect(next.spec).toMatchObject({ servers: 1, agents: 1 })
  await runPhases(clusterPhases, next)
  await scale({})
  expect(await names()).toEqual(['server-1', 'agent-1'])
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([])
  // Also for a verification, which reads the tags.
  expect((await next.nodes()).servers[0]?.wanted).toEqual({ servers: 1, agents: 1 })
})

test('a run that was killed is finished by the next one, also if that is another action', async () => {
  const { scale, names, amend, members, nextRun } = await setUp({ servers: 3, agents: 1 })
  const kill = async (script: string) => {
    amend(script, failing('killed'))
    await expect(scale({ servers: 1, agents: 2 })).rejects.toThrow('killed')
    amend(script, () => ({}))
  }
  await kill('leave-etcd')
  // New machines join before others leave.
  expect(await names()).toEqual(['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2'])
  await runPhases(clusterPhases, await nextRun())
  expect(await names()).toEqual(['server-1', 'server-2', 'agent-1', 'agent-2'])
  await kill('delete-nodes')
  await scale({})
  expect(await names()).toEqual(['server-1', 'agent-1', 'agent-2'])
  expect(members().length).toBe(1)
})

test('machines that a killed run has launched join before others leave', async () => {
  const { scale, members, names, nextRun } = await setUp({ servers: 1, agents: 2 })
  await runPhases([provisionNodes], await nextRun({ servers: 3 }))
  await scale({ servers: 3, agents: 1 })
  expect([members().length, (await names()).length]).toEqual([3, 4])
  expect(describeScale(await planScale(await nextRun()))).toEqual([])
})

test('nothing changes if another server is not healthy, or a pod can’t leave', async () => {
  const { scale, names, amend, sent, ran, nextRun } = await setUp({ servers: 3, agents: 2 })
  amend('drain-node', () => ({ missing: 'timeout', waiting: ['shop/web-1 (its budget)'] }))
  await expect(scaleTo(await nextRun({ agents: 1 }), 1)).rejects.toFailWith(
    'drain-timeout',
    'pr-42-agent-2',
    'shop/web-1 (its budget)',
  )
  await runPhases(clusterPhases, await nextRun())
  expect(ran().join()).toContain('uncordon-nodes')
  await expect(scale({ agents: 0 })).rejects.toFailWith('no-node-for-pods', 'CriticalAddonsOnly')
  const { servers } = await (await nextRun()).nodes()
  const down = { unit: 'inactive', etcd: false, readyz: false, voter: false, members: [] }
  amend('await-server', ({ machine }) => machine.instanceId !== servers[0].instanceId && down)
  sent.length = 0
  await expect(scale({ servers: 1 })).rejects.toFailWith('removal-unsafe', /pr-42-server-\d .*etcd/)
  expect(ran().join()).not.toContain('drain-node')
  expect(await names()).toHaveLength(5)
  expect((await nextRun()).spec.servers).toBe(3)
  // A dry run ends with the plan.
  const planned = scalePlanner.plan(await nextRun({ servers: 1 }), {}, { chosen: {}, names: [] })
  await expect(planned).rejects.toFailWith('removal-unsafe')
})

/** A cluster whose second agent, which leaves first, has a protection. */
async function withProtectedAgent(attribute: string) {
  const cluster = await setUp({ servers: 1, agents: 2 })
  const { aws, nodes } = await cluster.nextRun()
  const InstanceId = (await nodes()).agents[1]?.instanceId
  const protect = (Value: boolean) =>
    aws.ec2.send(new ModifyInstanceAttributeCommand({ InstanceId, [attribute]: { Value } }))
  await protect(true)
  const command = `aws ec2 modify-instance-attribute --instance-id ${InstanceId} --region eu-west-1`
  return { ...cluster, protect, command }
}

const PROTECTIONS = [
  ['DisableApiTermination', '--no-disable-api-termination'],
  ['DisableApiStop', '--no-disable-api-stop'],
]

test.each(PROTECTIONS)(
  '%s is found before anything changes, with the command that lifts it',
  async (attribute, flag) => {
    const { scale, changes, names, nextRun, command } = await withProtectedAgent(attribute)
    for (const servers of [1, 3])
      await expect(scale({ servers, agents: 1 })).rejects.toFailWith('removal-blocked', `${command} ${flag}`)
    expect(changes()).toEqual([])
    expect(await names()).toEqual(['server-1', 'agent-1', 'agent-2'])
    expect((await nextRun()).spec.agents).toBe(2)
  },
)

test('after its removals, scale uncordons what a killed run has drained', async () => {
  const { scale, amend, ran, lines } = await setUp({ servers: 1, agents: 2 })
  amend('uncordon-nodes', () => ({ uncordoned: ['pr-42-agent-1'] }))
  await scale({ agents: 1 })
  expect(ran().join('\n')).toMatch(/drain-node.*uncordon-nodes/s)
  expect(lines.join('\n')).toContain('uncordoned pr-42-agent-1')
})

test('a server that is down does not block its own removal', async () => {
  const { scale, names, fleet, nextRun } = await setUp({ servers: 3, agents: 0 })
  const { servers } = await (await nextRun()).nodes()
  stopRke2(fleet.machines[servers[1].instanceId])
  await scale({ servers: 1 })
  expect(await names()).toEqual(['server-1'])
})

test('a server that has left etcd in a killed run does not join again', async () => {
  const { scale, amend, members, nextRun } = await setUp({ servers: 3, agents: 0 })
  amend('leave-etcd', failing('killed'))
  await expect(scale({ servers: 1 })).rejects.toThrow('killed')
  await runPhases([joinServers], await nextRun())
  expect(members()).toHaveLength(2)
})

test('no more servers leave once another one has failed during the run', async () => {
  const { scale, names, amend, fleet, nextRun } = await setUp({ servers: 3, agents: 2 })
  const { servers } = await (await nextRun()).nodes()
  amend('delete-nodes', () => void stopRke2(fleet.machines[servers[1].instanceId]))
  await expect(scale({ servers: 1, agents: 1 })).rejects.toFailWith('removal-unsafe')
  expect(await names()).toEqual(['server-1', 'server-2', 'server-3', 'agent-1'])
})

test('a refused setting says that nothing was changed', async () => {
  const { run } = await running('--servers 1 --agents 1 --balancer none')
  expect((await run('scale shop --servers 2')).text).toContain('Nothing was changed')
})
