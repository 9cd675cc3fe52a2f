import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { inputs } from '../../../src/settings/table/inputs.ts'
import { wrapHandlers } from '../../simulator/account/wrap-handlers.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

async function provisioned(settings: Record<string, unknown>, faults: Record<string, number>) {
  const wanted = Object.keys(settings) as (keyof typeof inputs)[]
  const parsed = Object.fromEntries(wanted.map((name) => [name, z.parse(inputs[name], settings[name])]))
  const cluster = await fakeCluster(parsed)
  for (const [name, count] of Object.entries(faults)) cluster.world.faults.inject({ name, count })
  return { ...cluster, run: runPhases([provisionNodes], cluster.context) }
}

const describeNodes = async (context: Context) => {
  const { servers, agents } = await context.nodes()
  return [...servers, ...agents].map(({ name, zone, instanceType }) =>
    `${name} ${zone.at(-1)} ${instanceType}`.replace('pr-42-', ''),
  )
}

test('a server without capacity gets the next type in its zone, and each attempt is logged', async () => {
  const { context, lines, run } = await provisioned(
    { agents: 0, 'server-instance-type': 't3.large, m6i.large' },
    { 'capacity:eu-west-1a/t3.large': 1 },
  )
  await run
  expect(await describeNodes(context)).toEqual([
    'server-1 a m6i.large',
    'server-2 b t3.large',
    'server-3 c t3.large',
  ])
  expect(lines.join('\n')).toContain(
    'no capacity for pr-42-server-1: t3.large in eu-west-1a (InsufficientInstanceCapacity); trying m6i.large in eu-west-1a',
  )
  expect(lines.join('\n')).toContain('pr-42-server-1 in eu-west-1a (m6i.large)')
})

test('a server that found no capacity in its planned zone has a tag for verify-ha', async () => {
  const { context, run } = await provisioned({ agents: 0 }, { 'capacity:eu-west-1a/t3.large': 1 })
  await run
  const [first] = (await context.nodes()).servers
  expect(first).toMatchObject({ zone: 'eu-west-1b', plannedZone: 'eu-west-1a' })
})

test('spot agents try all zones, then all types, then on-demand', async () => {
  const spot = ['a', 'b', 'c'].map((zone) => [`spot-capacity:eu-west-1${zone}/t3.large`, 9])
  const { context, world, lines, run } = await provisioned(
    { servers: 1, agents: 1, 'agent-capacity-type': 'spot', 'agent-instance-type': 't3.large,m6i.large' },
    { ...Object.fromEntries(spot), 'spot-capacity:eu-west-1a/m6i.large': 1 },
  )
  await run
  expect(await describeNodes(context)).toEqual(['server-1 a t3.large', 'agent-1 b m6i.large'])
  const [server, agent] = ['server', 'agent'].map((role) =>
    [...world.instances.values()].find(({ id }) => world.tags.get(id)?.['rke2-action:role'] === role),
  )
  expect([server?.spotRequestId, agent?.spotRequestId]).toEqual([undefined, expect.stringMatching(/^sir-/)])
  expect(lines.filter((line) => line.includes('no capacity'))).toHaveLength(4)
})

test('partial capacity is used, and the other machines are launched elsewhere', async () => {
  const { context, run } = await provisioned({ servers: 1, agents: 9 }, { 'room:eu-west-1b/t3.large': 1 })
  await run
  const { agents } = await context.nodes()
  expect(agents.map(({ index }) => index)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9])
  expect(new Set(agents.map(({ instanceId }) => instanceId)).size).toBe(9)
  expect(agents.filter(({ zone }) => zone === 'eu-west-1b')).toHaveLength(1)
  expect(agents.filter(({ zone }) => zone === 'eu-west-1a')).toHaveLength(5)
})

test.each([
  ['a quota', 'vcpu-quota', /EC2 refuses to launch pr-42-server-1, t3\.large in eu-west-1a: .*vCPU/],
  [
    'no capacity in any zone',
    'capacity:eu-west-1a/t3.large',
    /no zone has capacity for pr-42-server-1: t3\.large in eu-west-1a \(Insuff.*eu-west-1b .*eu-west-1c /,
  ],
])('%s ends the launch', async (_, fault, expected) => {
  const other = ['b', 'c'].map((zone) => [`capacity:eu-west-1${zone}/t3.large`, 1])
  const faults = fault === 'vcpu-quota' ? { [fault]: 1 } : { [fault]: 1, ...Object.fromEntries(other) }
  const { lines, run } = await provisioned({ servers: 1, agents: 0 }, faults)
  await expect(run).rejects.toThrow(expected)
  expect(lines.filter((line) => line.includes('trying'))).toHaveLength(Object.keys(faults).length - 1)
})

test.each([
  ['Client.InternalError', /→ .*KMS key .*kms:CreateGrant/],
  ['Client.VolumeLimitExceeded', /→ .*Service Quotas \(ebs, L-7A658B76\)/],
  [
    'Server.InsufficientInstanceCapacity',
    /→ AWS had no capacity .*run the action again, or add instance types/,
  ],
])(
  'a machine that is terminated at its start fails the launch at once, with the reason: %s',
  async (code, hint) => {
    const { contextOf, run } = await provisioned({ servers: 1, agents: 1 }, { [`dies-at-launch:${code}`]: 1 })
    const error = await run.catch((thrown) => thrown)
    expect(error).toFailWith('machine-terminated', /^pr-42-(server|agent)-1 \(i-/, code, hint)
    // After the cause is fixed, the next run ignores the terminated machine.
    const next = contextOf()
    await runPhases([provisionNodes], next)
    expect(await describeNodes(next)).toHaveLength(2)
  },
)

test('node groups: machines of two architectures, with labels, recognized by a second run', async () => {
  const { context, calls, contextOf, run } = await provisioned(
    {
      servers: 1,
      'node-groups': [
        { name: 'arm', count: 2, 'instance-type': 'm7g.large', architecture: 'arm64' },
        {
          name: 'batch',
          count: 1,
          'capacity-type': 'spot',
          labels: 'pool=batch',
          taints: 'batch=true:NoSchedule',
        },
      ],
    },
    {},
  )
  await run
  expect(await describeNodes(context)).toEqual([
    'server-1 a t3.large',
    'agent-1 a m7g.large',
    'agent-2 b m7g.large',
    'agent-3 a t3.large',
  ])
  expect((await context.nodes()).agents.map(({ group }) => group)).toEqual(['arm', 'arm', 'batch'])
  const launches = calls.get('RunInstances')
  await runPhases([provisionNodes], contextOf())
  expect(calls.get('RunInstances')).toBe(launches)
})

test('every unavailable instance type is reported before anything is created', async () => {
  const { calls, run } = await provisioned(
    {
      'server-instance-type': 'z9.large, t4g.large, m6i.large',
      'node-groups': [
        { name: 'mixed', count: 1, 'instance-type': 't3.large,t4g.large' },
        { name: 'arm', count: 1, 'instance-type': 'm6i.large', architecture: 'arm64' },
      ],
    },
    {},
  )
  const error = await run.catch((thrown) => thrown)
  expect(error).toFailWith('instance-type-unusable', /server-instance-type: .*z9\.large/)
  expect(error).toFailWith('instance-type-unusable', /mixed: t3\.large .*amd64, t4g\.large .*arm64/)
  expect(error).toFailWith('instance-type-unusable', /arm: m6i\.large .*amd64.*arm64/)
  expect([...calls.keys()].filter((call) => /^(Create|Run|Authorize)/.test(call))).toEqual([])
})

test('a zone without network load balancers is served from the other zones', async () => {
  const { context, lines, world } = await fakeCluster({ agents: 0 })
  world.network.zones = world.network.zones.map((zone, at) => ({ ...zone, isConstrained: at === 0 }))
  await runPhases([provisionNodes], context)
  await runPhases([provisionNodes], context)
  const [balancer] = world.loadBalancers.values()
  expect(balancer.nodes.map(({ zone }) => zone)).toEqual(['eu-west-1b', 'eu-west-1c'])
  expect((await describeNodes(context)).map((machine) => machine.split(' ')[1])).toEqual(['a', 'b', 'c'])
  expect(lines.join('\n')).toContain('AWS offers no network load balancers in eu-west-1a')
})

test('a machine that was replaced a dozen times today is replaced again', async () => {
  const used = new Set()
  const { context } = await fakeCluster({ servers: 1, agents: 0 }, (_, handlers) =>
    wrapHandlers(handlers, ({ ClientToken, DryRun }, { operation }) => {
      if (operation === 'RunInstances' && !DryRun && used.add(ClientToken).size <= 12)
        throw new AwsFault('IdempotentInstanceTerminated', 'The instance of this token was terminated')
    }),
  )
  await runPhases([provisionNodes], context)
  expect([used.size, (await context.nodes()).servers.length]).toEqual([13, 1])
})
