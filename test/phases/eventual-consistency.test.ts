import { expect, test } from '@jest/globals'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { bootstrapFirstServer } from '../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { joinAgents } from '../../src/actions/join-agents/join-agents.ts'
import { joinServers } from '../../src/actions/join-servers/join-servers.ts'
import { awaitRunning } from '../../src/actions/provision-nodes/launch-machines.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../src/context/phase.ts'
import { settledNodes } from '../../src/phases/nodes/await-ready.ts'
import { start } from '../operations/running.ts'
import { wrapHandlers } from '../simulator/account/wrap-handlers.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

test.each([
  'not-found:AuthorizeSecurityGroupIngress',
  'not-found:RunInstances',
  'not-found:ModifyLoadBalancerAttributes',
  'not-found:CreateListener',
  'not-found:ModifyTargetGroupAttributes',
  'not-found:PutRolePolicy',
  'not-found:AddRoleToInstanceProfile',
  'unknown-profile',
])('%s: retries until AWS knows a new resource', async (name) => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 1 })
  world.faults.inject({ name, count: 1 })
  await runPhases([provisionNodes], context)
  expect(world.faults.pending()).toEqual([])
  expect((await context.nodes()).agents).toHaveLength(1)
  expect([world.loadBalancers.size, world.listeners.size, world.profiles.size]).toEqual([1, 2, 2])
})

test('only the first server asks until EC2 knows the instance profile, so that the others are not held up by its rate limit', async () => {
  const asked: unknown[] = []
  const { context, world } = await fakeCluster({ servers: 3, agents: 1 }, (_, handlers) =>
    wrapHandlers(handlers, (input, { operation }) => {
      if (operation === 'RunInstances' && !input.DryRun)
        asked.push(/pr-42-(server|agent)-\d/.exec(JSON.stringify(input))?.[0])
    }),
  )
  world.faults.inject({ name: 'unknown-profile', count: 3 })
  await runPhases([provisionNodes], context)
  expect(new Set(asked.slice(0, -3))).toEqual(new Set(['pr-42-server-1']))
})

test('a security group whose creation got no response is reused once EC2 lists it', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  world.faults.inject({ name: 'lose-answer:CreateSecurityGroup', count: 2 })
  world.faults.inject({ name: 'stale:DescribeSecurityGroups', count: 2 })
  await runPhases([provisionNodes], context)
  expect(world.faults.pending()).toEqual([])
  const names = [...world.securityGroups.values()].map(({ name }) => name)
  expect(new Set(names)).toEqual(new Set(['default', 'pr-42-nodes', 'pr-42-balancer']))
  expect(names).toHaveLength(3)
})

test('a role that was added to its profile without a response is found at once', async () => {
  const { context, world, calls } = await fakeCluster({ servers: 1, agents: 0 })
  world.faults.inject({ name: 'lose-answer:AddRoleToInstanceProfile', count: 1 })
  await runPhases([provisionNodes], context)
  expect(world.faults.pending()).toEqual([])
  // One for each role, and the one that is refused.
  expect(calls.get('AddRoleToInstanceProfile')).toBe(3)
})

test('an instance profile with somebody else’s role is rejected at once', async () => {
  const { context, calls } = await fakeCluster({ servers: 1, agents: 0 }, (world, handlers) =>
    wrapHandlers(handlers, (_, { operation }) => {
      if (operation === 'AddRoleToInstanceProfile') putOtherRole(world)
    }),
  )
  await expect(runPhases([provisionNodes], context)).rejects.toThrow(/^Cannot exceed quota for Instance/)
  expect(calls.get('AddRoleToInstanceProfile')).toBe(1)
})

function putOtherRole({ profiles, roles }: World): void {
  for (const role of roles.values()) roles.set('other', { ...role, name: 'other' })
  for (const profile of profiles.values()) profiles.set(profile.name, { ...profile, roleName: 'other' })
}

test.each([
  'DescribeSubnets',
  // Must not be reported as rejected credentials.
  'GetCallerIdentity',
])('a lasting outage of %s is an error that says what to do', async (operation) => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  world.faults.inject({ name: `error-before:${operation}`, count: 100 })
  await expect(runPhases([provisionNodes], context)).rejects.toFailWith(
    'aws-outage',
    operation,
    'An internal error has occurred',
    /→ .*again/,
  )
})

test('machines that EC2 lists late are waited for, and join', async () => {
  const { context, world, ran } = await fakeCluster({ servers: 3, agents: 1 })
  await runPhases([provisionNodes], context)
  // An outdated list: one server is missing, another is pending.
  const nodes = await context.nodes()
  const [first, ...others] = nodes.servers
  const early = { ...nodes, servers: others.map((node) => ({ ...node, state: 'pending' as const })) }
  let asked = 0
  const late = { ...context, nodes: async () => (asked++ % 2 ? nodes : early) }
  await runPhases([bootstrapFirstServer, joinServers, joinAgents], late)
  expect(ran(/^(start|join)-/)).toEqual([
    `start-first-server ${first?.instanceId}`,
    ...others.map(({ instanceId }) => `join-server ${instanceId}`),
    ...nodes.agents.map(({ instanceId }) => `join-agent ${instanceId}`),
  ])
  expect(world.instances.size).toBe(4)
})

test('extra agents don’t replace a server that is not running yet', async () => {
  const { context } = await fakeCluster({ servers: 1, agents: 1 })
  await runPhases([provisionNodes], context)
  const nodes = await context.nodes()
  const agents = [...nodes.agents, ...nodes.agents]
  const early = { agents, servers: nodes.servers.map((node) => ({ ...node, state: 'pending' as const })) }
  let asked = 0
  const late = async () => (asked++ ? { ...nodes, agents } : early)
  await expect(awaitRunning({ ...context, nodes: late })).resolves.toEqual({ ...nodes, agents })
})

test('a cluster with fewer machines than requested continues with those that exist', async () => {
  const { context, lines } = await fakeCluster({ servers: 1, agents: 1 })
  await runPhases([provisionNodes], context)
  const { servers } = await context.nodes()
  const nodes = async () => ({ servers, agents: [] })
  await expect(settledNodes({ ...context, nodes }, ['agent'])).resolves.toMatchObject({
    agents: [],
  })
  expect(lines.join('\n')).toContain('all machines: 1 agent')
})

test.each([
  { servers: 1, agents: 0 },
  { servers: 1, agents: 1 },
])('a step that doesn’t know how many there are waits for no more: %j', async (counts) => {
  const { context, nextRun, lines } = await fakeCluster(counts)
  await runPhases([provisionNodes], context)
  await expect(settledNodes(await nextRun(), ['server', 'agent'])).resolves.toEqual(await context.nodes())
  expect(lines.join('\n')).not.toContain('all machines:')
})

test('the trial of HTTPS health checks retries until AWS knows the new target group', async () => {
  const { ok, before, fail } = await start()
  let refusals = 0
  before('elbv2', 'ModifyTargetGroup', () => refusals++)
  fail('elbv2', 'DescribeTargetHealth', 'TargetGroupNotFound', () => refusals > 0 && refusals-- > 0)
  expect((await ok('up shop --servers 1 --agents 0 --checks api')).calls).toContain('ModifyTargetGroup')
  expect(refusals).toBe(0)
})
