import { readFileSync } from 'node:fs'
import { ModifyInstanceAttributeCommand } from '@aws-sdk/client-ec2'
import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/wire/service.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { describeScale, scaleCluster, scalePlanner } from '../../../src/operations/scale/scale.ts'
import { clusterPhases } from '../../../src/phases/cluster.ts'
import { planScale } from '../../../src/phases/remove-nodes.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { recordedCluster } from '../../phases/recorded-cluster.ts'
import { packedPlacement } from '../../phases/recorded-machines.ts'
import { assumePolicies, asUser } from '../../phases/role-session.ts'

const answer = (value: unknown) => ({ exitCode: 0, stdout: `${JSON.stringify(value)}\n` })

const scaleTo = async (context: Context, drainSeconds: number) =>
  scaleCluster(context, await planScale(context), drainSeconds)

/** The value of a setting in a script. */
function settingOf(command: { commands: readonly string[] }, name: string) {
  const [, packed = ''] = /printf %s (\S+)/.exec(command.commands[0] ?? '') ?? []
  return new RegExp(`^export ${name}='(.*)'$`, 'm').exec(Buffer.from(packed, 'base64').toString())?.[1] ?? ''
}

/** A cluster whose etcd has a member for each server that has joined, and the first one leads. */
async function setUp(settings: Record<string, unknown>) {
  const cluster = await recordedCluster()
  const { machines, world, nextRun } = cluster
  const members = new Map<string, string>()
  const addressOf = (id: string) => world.instances.get(id)?.privateIp ?? ''
  const name = (id: string) => `pr-42-server-${world.tags.get(id)?.['rke2-action:index']}`
  machines.answers['await-server'] = ({ instanceId }) => {
    const up = machines.started.has(instanceId)
    if (up && !left.has(instanceId)) members.set(addressOf(instanceId), name(instanceId))
    const isMember = members.has(addressOf(instanceId))
    const list = [...members].map(([address, of], at) => ({ id: `${at}`, name: of, address, learner: false }))
    return answer({
      ...{ name: name(instanceId), unit: up ? 'active' : 'inactive', restarts: 0, data: up, tail: '' },
      ...{ etcd: isMember, readyz: isMember, voter: isMember, members: isMember ? list : [] },
    })
  }
  const left = new Set<string>()
  const nodes = ['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2'].map((node) => ({
    name: `pr-42-${node}`,
    ready: true,
  }))
  machines.answers['read-placement'] = () => answer(packedPlacement({ nodes }))
  machines.answers['find-leader'] = () => answer({ address: [...members.keys()][0] })
  machines.answers['hand-over-leadership'] = () => answer({ led: false, leader: 'pr-42-server-1-0a0a0a0a' })
  machines.answers['leave-etcd'] = (command) => {
    const address = settingOf(command, 'ADDRESS')
    for (const { id, privateIp } of world.instances.values()) if (privateIp === address) left.add(id)
    return answer({ left: members.delete(address) })
  }
  await runPhases(clusterPhases, await nextRun(settings))
  machines.ran.length = 0
  const scale = async (more: Record<string, unknown>) => scaleTo(await nextRun(more), 60)
  const names = async () => {
    const { servers, agents } = await (await nextRun()).nodes()
    return [...servers, ...agents].map((node) => node.name.replace('pr-42-', ''))
  }
  const ran = () =>
    machines.ran
      .map((line) => line.split(' ')[0])
      .filter((line) => /^(drain|hand|leave|delete)/.test(line ?? ''))
  return { ...cluster, members, scale, names, ran }
}

test('a cluster gets smaller, and the next run keeps that size', async () => {
  const { scale, names, ran, members, nextRun, world, lines } = await setUp({ servers: 3, agents: 2 })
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
  expect(members.size).toBe(1)
  const server = ['drain-node', 'hand-over-leadership', 'leave-etcd', 'delete-nodes']
  expect(ran()).toEqual(['drain-node', 'delete-nodes', ...server, ...server])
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
  const { scale, names, machines, members, nextRun } = await setUp({ servers: 3, agents: 1 })
  const kill = async (script: string) => {
    const usual = machines.answers[script]
    machines.answers[script] = (command) => {
      usual?.(command)
      return { exitCode: 1, stdout: 'killed' }
    }
    await expect(scale({ servers: 1, agents: 2 })).rejects.toThrow('killed')
    if (usual) machines.answers[script] = usual
    else delete machines.answers[script]
  }
  await kill('leave-etcd')
  // New machines join before others leave.
  expect(await names()).toEqual(['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2'])
  await runPhases(clusterPhases, await nextRun())
  expect(await names()).toEqual(['server-1', 'server-2', 'agent-1', 'agent-2'])
  await kill('delete-nodes')
  await scale({})
  expect(await names()).toEqual(['server-1', 'agent-1', 'agent-2'])
  expect(members.size).toBe(1)
})

test('machines that a killed run has launched join before others leave', async () => {
  const { scale, members, names, nextRun } = await setUp({ servers: 1, agents: 2 })
  await runPhases(clusterPhases.slice(0, 1), await nextRun({ servers: 3 }))
  await scale({ servers: 3, agents: 1 })
  expect([members.size, (await names()).length]).toEqual([3, 4])
  expect(describeScale(await planScale(await nextRun()))).toEqual([])
})

test('nothing changes if another server is not healthy, or a pod can’t leave', async () => {
  const { scale, names, machines, members, nextRun } = await setUp({ servers: 3, agents: 2 })
  machines.answers['drain-node'] = () =>
    answer({ missing: 'timeout', gone: false, waiting: ['shop/web-1 (its budget)'], unmanaged: [] })
  await expect(scaleTo(await nextRun({ agents: 1 }), 1)).rejects.toThrow(
    /pr-42-agent-2 is cordoned, but not drained after 1 s: shop\/web-1 \(its budget\)/,
  )
  await runPhases(clusterPhases, await nextRun())
  expect(machines.ran.join()).toContain('uncordon-nodes')
  await expect(scale({ agents: 0 })).rejects.toThrow(
    /leaves no node for pods, because the servers have the taint Crit/,
  )
  const { servers } = await (await nextRun()).nodes()
  for (const { instanceId, privateIp } of servers.slice(1)) {
    machines.started.delete(instanceId)
    members.delete(privateIp)
  }
  machines.ran.length = 0
  await expect(scale({ servers: 1 })).rejects.toThrow(
    /no machine of pr-42 can be removed right now:\n {2}pr-42-server-\d is not a healthy etcd member/,
  )
  expect(machines.ran.join()).not.toContain('drain-node')
  expect(await names()).toHaveLength(5)
  expect((await nextRun()).spec.servers).toBe(3)
  // A dry run ends with the plan.
  await expect(scalePlanner.plan(await nextRun({ servers: 1 }))).rejects.toThrow('can be removed right now')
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
    const { scale, ran, names, nextRun, command } = await withProtectedAgent(attribute)
    for (const servers of [1, 3])
      expect(await scale({ servers, agents: 1 }).catch(describeError)).toContain(`${command} ${flag}`)
    expect(ran()).toEqual([])
    expect(await names()).toEqual(['server-1', 'agent-1', 'agent-2'])
    expect((await nextRun()).spec.agents).toBe(2)
  },
)

test.each(PROTECTIONS)(
  'if the role may not read %s, each run that it stops says how to go on',
  async (attribute, flag) => {
    const { scale, names, nextRun, command, protect, failCall } = await withProtectedAgent(attribute)
    failCall('DescribeInstanceAttribute', () => new AwsFault('UnauthorizedOperation', 'You may not'))
    const up = async () => runPhases(clusterPhases, await nextRun())
    expect(await scale({ agents: 1 }).catch(describeError)).toContain(`${command} ${flag}`)
    expect(await up().catch(describeError)).toContain(`${command} ${flag}`)
    await protect(false)
    await up()
    expect(await names()).toEqual(['server-1', 'agent-1'])
  },
)

test('a role with an earlier deploy.json is refused before a node is drained', async () => {
  const { scale, ran, nextRun, world } = await setUp({ servers: 1, agents: 2 })
  const earlier = readFileSync('policies/deploy.json', 'utf8').replace(/,\s*"rke2-action:leaving"/, '')
  await assumePolicies(world, [earlier])
  const failure = await scale({ agents: 1 }).catch(describeError)
  asUser(world)
  expect(ran()).toEqual([])
  expect(failure).toContain('Update its policy to this release’s policies/deploy.json')
  expect((await nextRun()).spec.agents).toBe(2)
})

test('after its removals, scale uncordons what a killed run has drained', async () => {
  const { scale, machines, lines } = await setUp({ servers: 1, agents: 2 })
  machines.answers['uncordon-nodes'] = () => answer({ missing: '', uncordoned: ['pr-42-agent-1'] })
  await scale({ agents: 1 })
  expect(machines.ran.join('\n')).toMatch(/drain-node.*uncordon-nodes/s)
  expect(lines.join('\n')).toContain('uncordoned pr-42-agent-1')
})
