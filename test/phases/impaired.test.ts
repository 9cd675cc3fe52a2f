import { StopInstancesCommand } from '@aws-sdk/client-ec2'
import { expect, test } from '@jest/globals'
import { eventually } from '../../local-cloud/test/simulated-aws/services/start-cloud.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../src/context/context.ts'
import { runPhases } from '../../src/context/phase.ts'
import { terminateInstances } from '../../src/platform/aws/instances.ts'
import { registerTargets } from '../../src/platform/balancer/target-groups.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

test('a machine that never registers is replaced, and the others are kept', async () => {
  const { world, context, lines } = await fakeCluster({ servers: 1, agents: 2 })
  world.faults.inject({ name: 'never-registers', count: 1 })
  await runPhases([provisionNodes], context)
  const { servers, agents } = await context.nodes()
  const nodes = [...servers, ...agents]
  expect(nodes.map(({ name }) => name)).toEqual(['pr-42-server-1', 'pr-42-agent-1', 'pr-42-agent-2'])
  expect(nodes.filter(({ instanceId }) => world.instances.get(instanceId)?.impaired)).toEqual([])
  const replaced = [...world.instances.values()].filter(
    ({ id }) => !nodes.some((node) => node.instanceId === id),
  )
  expect(replaced.map(({ impaired }) => impaired)).toEqual([true])
  expect(lines.join('\n')).toMatch(
    /the SSM agent has not registered since launch, so the machine is being replaced/,
  )
})

test('a machine that an earlier run has launched is not terminated, and the error says how to replace it', async () => {
  const { world, context } = await fakeCluster({ servers: 3, agents: 1 })
  world.faults.inject({ name: 'never-registers', count: 1 })
  const killed = abortedWhenWaiting(context, /SSM registration/)
  await expect(runPhases([provisionNodes], killed)).rejects.toThrow('killed')
  const unregistered = [...world.instances.values()].find(({ impaired }) => impaired)?.id
  expect(unregistered).toBeDefined()
  await expect(runPhases([provisionNodes], context)).rejects.toMatchObject({
    hint: expect.stringContaining('If it never joined, the next run replaces'),
  })
  expect(world.instances.get(unregistered ?? '')?.state).toBe('running')
})

test('a server that has run commands is kept, even if it does not register again after a stop', async () => {
  const { world, context } = await fakeCluster({ servers: 3, agents: 1 })
  await runPhases([provisionNodes], context)
  const id = (await context.nodes()).servers[1]?.instanceId ?? ''
  await context.aws.ec2.send(new StopInstancesCommand({ InstanceIds: [id] }))
  await eventually(
    async () => world.instances.get(id)?.state,
    (state) => state === 'stopped',
  )
  const server = world.instances.get(id)
  if (!server) throw new Error('no server')
  world.instances.set(id, { ...server, impaired: true })
  await expect(runPhases([provisionNodes], context)).rejects.toFailWith('timeout', 'SSM agents of 4 ')
  expect(world.instances.get(id)?.state).toBe('running')
  expect(world.instances.size).toBe(4)
})

test('when no new machine registers, none is replaced', async () => {
  const { world, context, contextOf } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes], context)
  world.faults.inject({ name: 'never-registers', count: 2 })
  await expect(runPhases([provisionNodes], contextOf({ agents: 2 }))).rejects.toFailWith(
    'timeout',
    'SSM agents of 3 ',
  )
  const states = [...world.instances.values()].map(({ state }) => state)
  expect(states).toEqual(['running', 'running', 'running'])
})

test('a terminated server is replaced and removed from the target groups; unknown targets are kept', async () => {
  const { world, context, lines } = await fakeCluster({ servers: 3, agents: 1 })
  await runPhases([provisionNodes], context)
  const { servers, agents } = await context.nodes()
  const replaced = servers[0]?.instanceId ?? ''
  const running = agents[0]?.instanceId ?? ''
  const groups = [...world.targetGroups.keys()]
  for (const arn of groups) await registerTargets(context.aws.elb, arn, [running])
  await terminateInstances(context.aws.ec2, [replaced])
  await runPhases([provisionNodes], context)
  const now = (await context.nodes()).servers.map(({ instanceId }) => instanceId)
  expect(now).toHaveLength(3)
  expect(now).not.toContain(replaced)
  for (const { targets } of world.targetGroups.values()) {
    const stay = [...targets.values()].filter(({ drainsUntil }) => drainsUntil === undefined)
    expect(new Set(stay.map(({ id }) => id))).toEqual(new Set([...now, running]))
  }
  expect(lines.filter((line) => line.includes(`${replaced} removed from the target group`))).toHaveLength(2)
})

function abortedWhenWaiting(context: Context, what: RegExp): Context {
  const controller = new AbortController()
  const log = {
    ...context.log,
    scoped: () => log,
    waiting: (awaited: string) => {
      if (what.test(awaited)) controller.abort(new Error('killed'))
    },
  }
  return { ...context, log, signal: controller.signal }
}
