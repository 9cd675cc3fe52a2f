import { expect, test } from '@jest/globals'
import { ONE, running, start } from './running.ts'

const TWO_TYPES = `${ONE} --agent-instance-type m7i.large --ttl 30d`

/** EC2 has no room for the agent's type, for so many calls. */
function withoutCapacity({ world }: Awaited<ReturnType<typeof start>>, count: number) {
  const agent = [...world.instances.values()].find(({ type }) => type === 'm7i.large')
  world.faults.inject({ name: `capacity:${agent.zone}/m7i.large`, count })
  return {
    agent,
    states: () =>
      [...world.instances.values()]
        .map(({ type, state }) => `${type} ${state}`)
        .toSorted((a, b) => a.localeCompare(b)),
  }
}

test('after a save, a machine is started as soon as EC2 has capacity for it', async () => {
  const played = await running(TWO_TYPES)
  const { states } = withoutCapacity(played, 20)
  await played.ok('save shop --as golden')
  expect(states()).toEqual(['m7i.large running', 't3.large running'])
})

test('a machine without capacity keeps no other one stopped, and the error names it', async () => {
  const played = await running(TWO_TYPES)
  const { agent, states } = withoutCapacity(played, 100_000)
  const result = await played.run('save shop --as golden --timeout 60s')
  expect([result.exitCode, states()]).toEqual([1, ['m7i.large stopped', 't3.large running']])
  expect(result).toFailWith('no-capacity', `shop-agent-1 (${agent.id}, m7i.large in ${agent.zone})`)
  expect(result).toFailWith('no-capacity', /rke2-action up shop.*modify-instance-attribute/)
  await played.ok('up copy --from golden --agent-instance-type t3.large')
})

test('up waits for capacity for a machine that was stopped by hand', async () => {
  const played = await running(TWO_TYPES)
  const { agent, states } = withoutCapacity(played, 20)
  await played.call('ec2', 'StopInstances', { InstanceIds: [agent.id] })
  expect((await played.ok('up shop')).text.match(/shop-agent-1 was stopped/g)).toHaveLength(1)
  expect(states()).toEqual(['m7i.large running', 't3.large running'])
})

test.each([
  ['DescribeImages', 'save shop --as golden --then delete'],
  ['DescribeParameters', 'save shop --as golden --then delete'],
  ['DescribeInstances', 'save shop --as golden --then delete'],
  ['DescribeImages', 'bake-image'],
])('throttling of %s after CreateImage does not end %s', async (operation, line) => {
  const { ok, account, world } = await running()
  const { ec2 } = account.handlers
  const create = ec2['CreateImage']
  ec2['CreateImage'] = (...call) => {
    if (!world.images.size) world.faults.inject({ name: `throttle:${operation}`, count: 15 })
    return create(...call)
  }
  await ok(line)
  expect(new Set([...world.images.values()].map(({ state }) => state))).toEqual(new Set(['available']))
})

test('list finds a save among 500 other parameters, in pages of 50', async () => {
  const { ok, world } = await running()
  await ok('save shop --as golden --then delete')
  const [one] = world.parameters.values()
  for (let at = 0; at < 500; at++) world.parameters.set(`/company/${at}`, { ...one, name: `/company/${at}` })
  const { text, calls } = await ok('list')
  expect(text).toContain('golden')
  // Clusters and saves share one list.
  expect(calls.filter((call) => call === 'DescribeParameters')).toHaveLength(11)
})

const ISOLATED = 'up test --restore-from s3://acme/shop --servers 1 --balancer none'

test('endpoints go only into zones that have their service', async () => {
  const { ok, world } = await running(`${ONE} --backup-to s3://acme`)
  await ok('backup shop')
  const [first, ...others] = world.network.zones
  first.withoutEndpoints = ['ssmmessages']
  await ok(ISOLATED)
  const zones = [...world.network.endpoints.values()].map(({ service, subnetIds }) => [
    service.split('.').at(-1),
    subnetIds.map((id) => world.network.subnets.get(id).zone),
  ])
  expect(Object.fromEntries(zones)).toEqual({
    ssm: [first, ...others].map(({ name }) => name),
    ssmmessages: others.map(({ name }) => name),
  })
})

test('if no zone of the cluster has an endpoint service, nothing is created', async () => {
  const { ok, refused, world } = await running(`${ONE} --backup-to s3://acme`)
  await ok('backup shop')
  for (const zone of world.network.zones) zone.withoutEndpoints = ['ssmmessages']
  await refused(ISOLATED, 'network-unreachable', /ssmmessages .*eu-west-1a/, 'Nothing was changed')
  expect(world.network.vpcs.size).toBe(1)
})

test('the estimate says that busy machines of a t type cost more', async () => {
  const { ok } = await start()
  const others = '--server-instance-type m7i.large --agent-instance-type m7i.large'
  for (const command of ['plan', 'up']) {
    expect((await ok(`${command} shop ${ONE}`)).text).toContain('CPU use of t3.large above the baseline')
    expect((await ok(`${command} other ${ONE} ${others}`)).text).not.toContain('baseline')
  }
})

test('a machine that is terminated while it waits for capacity ends the wait', async () => {
  const played = await running(TWO_TYPES)
  const { agent } = withoutCapacity(played, 100_000)
  const { ec2 } = played.account.handlers
  const startInstances = ec2['StartInstances']
  ec2['StartInstances'] = (input, call) => {
    if (input.InstanceIds[0] === agent.id) ec2['TerminateInstances'](input, call)
    return startInstances(input, call)
  }
  expect(await played.run('save shop --as golden')).toFailWith('machine-terminated', 'shop-agent-1')
})

test('a cluster is not taken for lost because EC2 has left its machines out of a few answers', async () => {
  const { ok, account } = await running()
  const { DescribeInstances } = account.handlers.ec2
  const until = account.world.clock.now() + 2000
  account.handlers.ec2.DescribeInstances = (input, call) =>
    account.world.clock.now() < until ? { Reservations: [] } : DescribeInstances(input, call)
  expect((await ok('up shop')).calls).not.toContain('RunInstances')
})

test('target groups get a new expiry, although AddTags takes one resource', async () => {
  const { call, ok, world } = await running('--servers 3 --agents 0 --protect --ttl 1d')
  const ResourceArns = [...world.targetGroups.keys()]
  await expect(call('elbv2', 'AddTags', { ResourceArns, Tags: [] })).rejects.toThrow('Only one resource')
  await ok('up shop --protect=false --ttl 1d')
  const years = ResourceArns.map((arn) => world.tags.get(arn)['rke2-action:expires-at'].slice(0, 2))
  expect(years).toEqual(['20', '20'])
})

test('dry runs and launches together stay within RunInstances’ five calls at once, and two a second', async () => {
  const { before, ok, time } = await start()
  const times: number[] = []
  before('ec2', 'RunInstances', () => times.push(time.now()))
  await ok('up shop --servers 3 --agents 3')
  expect(times.length).toBeGreaterThan(5)
  const isAbove = (first: number, at: number) =>
    times.slice(at).some((last, more) => more + 1 > 5 + (last - first) / 500)
  expect(times.filter(isAbove)).toEqual([])
})

test('a new port of a running cluster is refused before any change if no target group is left', async () => {
  const { run, world } = await running('--servers 1 --agents 0')
  world.quotas.set('L-B22855CB', 3)
  const result = await run('up shop --expose 80,443')
  expect(result).toFailWith('quota-exceeded', 'target groups')
  expect(result.calls.filter((call) => /^(Authorize|Create)/.test(call))).toEqual([])
})

test('a stopped machine counts against the quota of vCPUs before it is started', async () => {
  const { call, refused, world } = await running(TWO_TYPES)
  const InstanceIds = [...world.instances.keys()].slice(-1)
  await call('ec2', 'StopInstances', { InstanceIds })
  world.quotas.set('L-1216C47A', 2)
  await refused('up shop', 'quota-exceeded', 'vCPUs')
  await expect(call('ec2', 'StartInstances', { InstanceIds })).rejects.toThrow('vCPU limit')
})

test.each([
  ['L-0EA8095F', '', /rules per security group/],
  ['L-E79EC296', '', /number of security groups/],
  ['L-69A177A2', '', /number of load balancers/],
  ['L-B22855CB', '', /number of target groups/],
  ['L-7A658B76', '', /VolumeLimitExceeded/],
  ['L-A4707A72', '--create-vpc', /number of internet gateways/],
])(
  'the quota %s is checked in advance, and else enforced by the local cloud',
  async (code, options, refusal) => {
    const { fail, refused, run, world } = await start()
    const line = `up shop --servers 1 --agents 0 ${options}`
    world.quotas.set(code, 0)
    await refused(line, 'quota-exceeded', code)
    fail('servicequotas', 'GetServiceQuota', 'AccessDeniedException')
    const { exitCode, text } = await run(line)
    expect(exitCode).toBe(1)
    expect(text).toMatch(refusal)
  },
)

test('tags that make the first command too long are refused before the launch', async () => {
  const { refused } = await start()
  const tags = Array.from({ length: 35 }, (_, at) => `${at}${'k'.repeat(100)}=${'v'.repeat(248)}`).join(',')
  await refused(`up shop ${ONE} --storage ebs --tags ${tags}`, 'settings-too-long', 'tags')
})

test('recover says in advance that a quota refuses the replacements, and restores the quorum all the same', async () => {
  const { ok, run, lose, names, world } = await running('--servers 3 --agents 0 --balancer none')
  await lose('shop-server-2', 'shop-server-3')
  world.quotas.set('L-1216C47A', 2)
  expect((await ok('recover shop --dry-run')).text).toMatch(/can’t be replaced.*vCPUs/)
  const result = await run('recover shop --confirm shop --checks api')
  expect(result).toFailWith('quota-exceeded', 'vCPUs', /has its quorum.*rke2-action up shop/)
  expect(result.text).not.toContain('Nothing was changed')
  expect(result.scripts.map(({ name }) => name)).toContain('reset-members')
  world.quotas.delete('L-1216C47A')
  await ok('up shop --checks api')
  expect(names()).toHaveLength(3)
})

test('recover says nothing of quotas that have room', async () => {
  const { ok, lose } = await running('--servers 3 --agents 0 --balancer none')
  await lose('shop-server-2', 'shop-server-3')
  expect((await ok('recover shop --dry-run')).text).not.toContain('quota')
})

test('machines and a load balancer are refused before any change if the zones lack network interfaces', async () => {
  const { ok, refused, world } = await start()
  const line = 'up shop --servers 3 --agents 1 --checks api'
  world.quotas.set('L-DF5E4CA3', 2)
  await refused(line, 'quota-exceeded', /network interfaces.* is 6, 0 are in use, and 7 more/)
  expect(world.securityGroups.size).toBe(1)
  world.quotas.set('L-DF5E4CA3', 3)
  await ok(line)
  await refused('scale shop --agents 4', 'quota-exceeded', /is 9, 7 are in use, and 3 more/)
})

test('the local cloud enforces the quota of network interfaces', async () => {
  const { fail, run, world } = await start()
  world.quotas.set('L-DF5E4CA3', 0)
  fail('servicequotas', 'GetServiceQuota', 'AccessDeniedException')
  expect((await run(`up shop ${ONE}`)).text).toContain('maximum number of network interfaces')
})
