import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { HASHED_SETTINGS } from '../../migrations/recordings.ts'
import { expire, running, start, usePolicies } from '../../operations/running.ts'
import { addVolume } from '../../phases/attachments.ts'
import {
  addClassicService,
  addControllerService,
  addNetworkService,
  addServiceWithUsersGroup,
  addUnusedGroup,
  listInCluster,
  siteOfShop,
} from '../../phases/services.ts'
import { addNeighbour } from '../../sequences/neighbour.ts'
import { AGENT_CRASH } from '../../simulator/nodes/script.ts'

const KEY = 'kubernetes.io/cluster/shop'
const DAY = 86_400_000
const IDLE = {
  sharesVpc: true,
  machine: 'none',
  tag: 'owned',
  attaches: false,
  hasServices: true,
  sharesGroup: false,
}

const machineOf = ({ machines }) => machines('shop')[0].instanceId

function addClaim({ world, time }, digit, { age = 0, on = undefined } = {}) {
  const id = `vol-0${digit.repeat(16)}`
  addVolume(world, id, { [KEY]: 'owned' }, on, time.now() - age)
  return id
}

test('down deletes nothing of a namesake if we never had such a cluster', async () => {
  const played = await start()
  const id = addClaim(played, 'a')
  const { text } = await played.run('down shop')
  expect([...played.world.volumes.keys()]).toEqual([id])
  expect(text).toContain(`aws ec2 delete-volume --volume-id ${id}`)
})

test('beside an older namesake, only a volume on our own machine is deleted', async () => {
  const played = await running()
  const theirs = [addClaim(played, 'a', { age: 90 * DAY }), addClaim(played, 'b')]
  addClaim(played, 'c', { on: [...played.world.instances.keys()][0] })
  await played.ok('down shop')
  expect([...played.world.volumes.keys()]).toEqual(theirs)
})

test('a sweep keeps what a younger namesake has in another VPC, and its volume', async () => {
  const played = await running()
  const { call, world } = played
  const Tags = [{ Key: KEY, Value: 'owned' }]
  const { VpcId } = (await call('ec2', 'CreateVpc', { CidrBlock: '10.9.0.0/16' }))[0].Vpc
  const [{ Subnet }] = await call('ec2', 'CreateSubnet', {
    VpcId,
    CidrBlock: '10.9.0.0/24',
    AvailabilityZone: 'eu-west-1a',
  })
  await call('elbv2', 'CreateLoadBalancer', {
    Name: 'theirs',
    Type: 'network',
    Scheme: 'internal',
    Subnets: [Subnet.SubnetId],
    Tags,
  })
  await call('elbv2', 'CreateTargetGroup', { Name: 'theirs', Protocol: 'TCP', Port: 80, VpcId, Tags })
  addClaim(played, 'a')
  await played.wait('2d')
  const { text } = await played.ok('sweep')
  expect([world.loadBalancers.size, world.targetGroups.size, world.volumes.size]).toEqual([1, 1, 1])
  expect(text).toMatch(
    /shop is deleted.*3 resources stay in doubt.*delete-load-balancer.*delete-target-group/s,
  )
})

test('a claim’s volume whose deletion has failed is found by the next sweep', async () => {
  const played = await running()
  listInCluster(played, siteOfShop(played), addClaim(played, 'a'))
  expire(played)
  const repair = played.fail('ec2', 'DeleteVolume', 'UnauthorizedOperation')
  expect((await played.run('sweep')).exitCode).toBe(1)
  repair()
  await played.wait('1h')
  await played.ok('sweep')
  expect(played.world.volumes.size).toBe(0)
  expect((await played.ok('sweep')).text).toContain('no clusters were found')
})

const balancerNames = ({ world }) =>
  [...world.loadBalancers.values(), ...world.classicBalancers.values()]
    .map(({ name }) => name)
    .toSorted((a, b) => a.localeCompare(b))

test.each(['down shop', 'sweep'])(
  '%s deletes our load balancers, and nothing of a younger namesake without machines in the same VPC',
  async (line) => {
    const played = await running()
    for (const add of [addClassicService, addNetworkService]) await add(played, siteOfShop(played))
    const neighbourKept = await addNeighbour(played, IDLE)
    if (line === 'sweep') await played.wait('2d')
    const { text } = await played.ok(line)
    expect([...neighbourKept()]).toEqual([])
    expect(balancerNames(played)).toEqual(['k8s-theirs-web', 'theirs-classic', 'theirs-nlb'])
    // A restored cluster gives its classic load balancers the same names, but AWS gives them new DNS names.
    const { dnsName } = played.world.classicBalancers.get('theirs-classic')
    expect(text).toContain(
      `aws elb delete-load-balancer --load-balancer-name "$(aws elb describe-load-balancers --query "LoadBalancerDescriptions[?DNSName=='${dnsName}'].LoadBalancerName" --output text --region eu-west-1)" --region eu-west-1`,
    )
    expect(text).toMatch(/elb delete-load-balancer.*delete-volume --volume-id vol-0e+/s)
  },
)

test('the group that controllers share is no proof once the machines have gone', async () => {
  const played = await running()
  await addControllerService(played, { ...siteOfShop(played), targetIds: [] })
  await played.wait('2d')
  const { outputs } = await played.ok('sweep --json')
  expect(JSON.parse(outputs['doubtful']).map(({ kind }) => kind)).toEqual([
    'balancer',
    'target group',
    'security group',
    'security group',
  ])
  expect(balancerNames(played)).toEqual(['k8s-ours-web'])
})

test('what a controller gives our tag is deleted without another proof', async () => {
  const played = await running()
  const site = { ...siteOfShop(played), targetIds: [], tags: { 'rke2-action:cluster': 'shop' } }
  for (const add of [addControllerService, addClassicService, addUnusedGroup]) await add(played, site)
  addVolume(played.world, 'vol-0a', site.tags)
  await played.ok('up shop --ttl 1d --checks api')
  await played.wait('2d')
  expect((await played.ok('sweep')).text).toContain('nothing is left')
  expect([balancerNames(played), played.world.securityGroups.size, played.world.volumes.size]).toEqual([
    [],
    1,
    0,
  ])
})

const addGroup = async ({ call, world }, GroupName: string) => {
  const [{ GroupId }] = await call('ec2', 'CreateSecurityGroup', { GroupName, Description: 'x' })
  world.tags.set(GroupId, { [KEY]: 'owned' })
  return GroupId
}

test('unused groups stay, although the cluster has load balancers', async () => {
  const played = await running()
  const { call, world } = played
  const site = siteOfShop(played)
  await addClassicService(played, site)
  const group = await addGroup(played, 'k8s-elb-theirs')
  const Tags = [{ Key: KEY, Value: 'owned' }]
  const target = { Name: 'k8s-theirs', Protocol: 'TCP', Port: 80, VpcId: site.vpcId, Tags }
  await call('elbv2', 'CreateTargetGroup', target)
  const { text } = await played.ok('down shop')
  expect([world.securityGroups.has(group), world.targetGroups.size]).toEqual([true, 1])
  expect(balancerNames(played)).toEqual([])
  expect(text).toContain(`delete-security-group --group-id ${group}`)
})

test('a security group that no controller would name so stays, and with it a namesake’s younger volume', async () => {
  const played = await running()
  await addClassicService(played, siteOfShop(played))
  const [group, volume] = [await addGroup(played, 'nodes.shop'), addClaim(played, 'a')]
  await played.ok('down shop')
  expect([played.world.securityGroups.has(group), played.world.volumes.has(volume)]).toEqual([true, true])
})

test('the group that two controllers share is no proof', async () => {
  const played = await running()
  const neighbourKept = await addNeighbour(played, IDLE)
  await addControllerService(played, siteOfShop(played))
  await played.ok('down shop')
  expect([[...neighbourKept()], balancerNames(played).includes('k8s-ours-web')]).toEqual([[], false])
})

test('a volume stays the cluster’s after a failed deletion, without roles and beside a namesake', async () => {
  const played = await running()
  const { world, fail, run, ok } = played
  const theirs = addClaim(played, 'a', { age: 90 * DAY })
  addClaim(played, 'b', { on: [...world.instances.keys()][0] })
  const repair = fail('ec2', 'DeleteVolume', 'UnauthorizedOperation')
  const { text } = await run('down shop')
  world.roles.clear()
  world.profiles.clear()
  expect(text).toMatch(/for 1 volume until shop is deleted.*scheduled sweep tries again/)
  expect((await ok('list')).text).toContain('shop')
  expect((await run('sweep')).exitCode).toBe(1)
  repair()
  await ok('sweep')
  expect([[...world.volumes.keys()], world.parameters.size]).toEqual([[theirs], 0])
})

test('a sweep finds a load balancer that a killed down has left', async () => {
  const played = await running()
  await addClassicService(played, siteOfShop(played))
  const repair = played.fail('elb', 'DeleteLoadBalancer', 'AccessDenied')
  await played.run('down shop', { signal: 'SIGKILL', at: /DeleteParameters/ })
  repair()
  await played.wait('2d')
  await played.ok('sweep')
  expect([balancerNames(played), played.world.securityGroups.size]).toEqual([[], 1])
})

test('a volume that only a later search shows is named, and stays', async () => {
  const played = await running()
  const id = addClaim(played, 'a')
  const repair = played.fail('ec2', 'DescribeVolumes', 'UnauthorizedOperation')
  played.before('ec2', 'TerminateInstances', repair)
  const result = await played.run('down shop')
  expect(result).toFailWith('listing-failed', 'could not tell whether shop has created')
  expect(result.text).toContain(`delete-volume --volume-id ${id}`)
  expect((await played.ok('sweep')).text).toContain(`delete-volume --volume-id ${id}`)
  expect([played.world.volumes.size, played.world.parameters.size]).toEqual([1, 0])
})

test('a namesake’s protected load balancer is no obstacle in a dry run', async () => {
  const played = await running()
  await addNeighbour(played, { ...IDLE, sharesVpc: false })
  const { loadBalancers } = played.world
  for (const [arn, one] of loadBalancers)
    loadBalancers.set(arn, { ...one, attributes: { 'deletion_protection.enabled': 'true' } })
  await played.wait('2d')
  expect((await played.ok('sweep --dry-run')).text).toContain('shop is deleted (dry run')
})

test('a cluster of an earlier release loses its volume, also under the sweep’s policy and after a failure', async () => {
  const played = await start({ from: `${HASHED_SETTINGS}-small` })
  listInCluster(played, siteOfShop(played), addClaim(played, 'a'))
  expire(played)
  const use = (...names: string[]) => usePolicies(played, names)
  use('sweep')
  expect((await played.run('sweep')).exitCode).toBe(1)
  expect([...played.world.parameters.keys()]).toEqual([expect.stringContaining('/deletion/')])
  use('sweep', 'kubernetes')
  await played.ok('sweep')
  expect([played.world.volumes.size, played.world.parameters.size]).toEqual([0, 0])
})

test.each(['', 'shared'])(
  'a namesake whose machine has the tag "%s" keeps its detached volume',
  async (tag) => {
    const played = await running()
    const neighbourKept = await addNeighbour(played, { ...IDLE, machine: 'running', tag, hasServices: false })
    const { text } = await played.ok('down shop')
    expect([...neighbourKept()]).toEqual([])
    expect(text).not.toContain('nothing is left')
  },
)

test('a volume on a namesake’s machine blocks nothing, gets no command, and survives its detachment', async () => {
  const played = await running()
  await addNeighbour(played, { ...IDLE, machine: 'running', tag: '', attaches: true, hasServices: false })
  const id = 'vol-0eeeeeeeeeeeeeeee'
  const { text } = await played.ok('down shop')
  expect(text).toContain(`not deleted: ${id}`)
  expect(text).not.toMatch(/(detach|delete)-volume/)
  played.world.volumes.set(id, { ...played.world.volumes.get(id), instanceId: undefined })
  await played.ok('down shop')
  expect(played.world.volumes.has(id)).toBe(true)
})

test('a cluster that never had a machine takes no volume with it', async () => {
  const played = await start()
  played.world.faults.inject({ name: 'vcpu-quota', count: 999 })
  expect((await played.run('up shop --servers 1 --agents 0')).exitCode).toBe(1)
  const id = addClaim(played, 'a')
  await played.wait('2d')
  expect((await played.ok('sweep')).text).toContain(`delete-volume --volume-id ${id}`)
  expect([played.world.volumes.size, played.world.roles.size]).toEqual([1, 0])
})

test('an idle load balancer with a group of the user’s is deleted if the cluster lists it', async () => {
  const played = await running()
  await addServiceWithUsersGroup(played, { ...siteOfShop(played), targetIds: [] })
  expect((await played.ok('down shop')).text).toContain('nothing is left')
  expect(played.world.securityGroups.size).toBe(2)
})

test.each([
  ['a group of the user’s', 'down shop', addServiceWithUsersGroup, 'k8s-theirs-shop'],
  ['a group of the user’s', 'sweep', addServiceWithUsersGroup, 'k8s-theirs-shop'],
  ['a controller’s group', 'down shop', addClassicService, 'theirs-classic'],
])('that our nodes admit %s is no proof for %s', async (_, line, add, name) => {
  const played = await running()
  await add(played, { ...siteOfShop(played), prefix: 'theirs', instanceIds: [] })
  if (line === 'sweep') await played.wait('2d')
  await played.ok(line)
  expect(balancerNames(played)).toEqual([name])
})

test.each(['running', 'stopped', 'none'])(
  'a group that both clusters admit takes nothing from a namesake whose machine is %s',
  async (machine) => {
    const played = await running()
    const neighbourKept = await addNeighbour(played, { ...IDLE, machine, sharesGroup: true })
    await addServiceWithUsersGroup(played, { ...siteOfShop(played), targetIds: [] })
    await played.ok('down shop')
    expect([[...neighbourKept()], balancerNames(played).includes('k8s-ours-shop')]).toEqual([[], false])
  },
)

test('the cluster’s own list proves a detached volume, and an unused group is reported in every place', async () => {
  const played = await running()
  listInCluster(played, siteOfShop(played), addClaim(played, 'a'))
  const [group, theirs] = [await addUnusedGroup(played, siteOfShop(played)), addClaim(played, 'b')]
  const planned = await played.ok('uses teardown shop --dry-run true')
  const { text, outputs } = await played.ok('uses teardown shop')
  expect([...played.world.volumes.keys()]).toEqual([theirs])
  expect(JSON.parse(outputs['doubtful'])).toMatchObject([
    { kind: 'security group', id: group, usdPerMonth: 0 },
    {
      kind: 'volume',
      usdPerMonth: 0.8,
      command: `aws ec2 delete-volume --volume-id ${theirs} --region eu-west-1`,
    },
  ])
  expect(planned.outputs['doubtful']).toBe(outputs['doubtful'])
  expect(text).toContain(`2 resources stay in doubt (about 0.80 USD a month): k8s-ours-unused, ${theirs}`)
  expect(text).not.toContain('nothing is left')
  expect(summariesOf(played).filter((one) => one.includes(`--volume-id ${theirs}`))).toHaveLength(2)
})

const summariesOf = ({ directory }) =>
  readdirSync(directory)
    .filter((name) => name.startsWith('job-'))
    .map((job) => readFileSync(join(directory, job, 'GITHUB_STEP_SUMMARY'), 'utf8'))

test('the end of a job names what stays in doubt, and is green', async () => {
  const played = await running()
  const id = addClaim(played, 'a')
  const { text } = await played.ok('uses cluster shop --teardown always --checks api')
  expect(text).toContain(`shop is deleted (teardown: always), but 1 resource stays in doubt`)
  expect(summariesOf(played).join()).toContain(`--volume-id ${id}`)
})

test('a volume that is older than the cluster stays, even if the cluster uses it', async () => {
  const played = await running()
  const id = addClaim(played, 'a', { age: DAY, on: machineOf(played) })
  listInCluster(played, siteOfShop(played), id)
  expect((await played.ok('down shop')).text).toContain(`delete-volume --volume-id ${id}`)
  expect([...played.world.volumes.keys()]).toEqual([id])
})

test('a record without proof is proven again', async () => {
  const played = await running()
  const id = addClaim(played, 'a')
  const Name = '/rke2-action/lease.shop/deletion/1799053200000-0'
  await played.call('ssm', 'PutParameter', { Name, Type: 'String', Value: JSON.stringify([id]) })
  await played.ok('down shop')
  expect([[...played.world.volumes.keys()], played.world.parameters.size]).toEqual([[id], 0])
})

const secondsOf = ({ startedAt, endedAt }) => (endedAt - startedAt) / 1000

test('a silent server delays the deletion by at most 30 s of the simulated clock', async () => {
  const usual = secondsOf(await (await running()).ok('down shop'))
  const played = await running()
  const id = addClaim(played, 'a')
  listInCluster(played, siteOfShop(played), id)
  played.account.scripts['find-listed'] = () => {
    throw AGENT_CRASH
  }
  const result = await played.ok('down shop')
  expect(secondsOf(result) - usual).toBeLessThanOrEqual(30)
  expect(result.text).toMatch(/could not be asked \(.*shop-server-1 has not ended/)
  expect([...played.world.volumes.keys()]).toEqual([id])
})

test('one server that answers is enough', async () => {
  const played = await running('--servers 3 --agents 0 --balancer none')
  listInCluster(played, siteOfShop(played), addClaim(played, 'a'))
  const [silent] = played.machines('shop')
  played.account.amend('find-listed', ({ machine }) => {
    if (machine.instanceId === silent.instanceId) throw AGENT_CRASH
  })
  await played.ok('down shop')
  expect(played.world.volumes.size).toBe(0)
})

test.each([
  ['the shipped', [], 0],
  ['a narrower', ['ssm:SendCommand', 'ssm:ListCommandInvocations', 'pricing:GetProducts'], 2],
])('down with %s policy deletes what it can prove', async (_, without, left) => {
  const played = await running()
  listInCluster(played, siteOfShop(played), addClaim(played, 'a'))
  addClaim(played, 'b', { on: machineOf(played) })
  usePolicies(played, ['teardown', 'kubernetes'], without)
  const { text } = await played.ok('down shop')
  expect([played.world.volumes.size, /price unknown.*could not be asked/.test(text)]).toEqual([
    left,
    left > 0,
  ])
})

test('a volume that the cluster lists and another machine uses is in doubt', async () => {
  const played = await running()
  const neighbourKept = await addNeighbour(played, {
    ...IDLE,
    machine: 'running',
    attaches: true,
    hasServices: false,
    tag: '',
  })
  listInCluster(played, siteOfShop(played), 'vol-0eeeeeeeeeeeeeeee')
  const { outputs } = await played.ok('down shop --json')
  expect([[...neighbourKept()], JSON.parse(outputs['doubtful'])]).toMatchObject([
    [],
    [{ why: expect.stringContaining('in use by') }, { kind: 'snapshot' }],
  ])
})

test('a volume that Kubernetes creates during the deletion is named', async () => {
  const played = await running()
  played.before('ec2', 'TerminateInstances', () => addClaim(played, 'a'))
  expect((await played.ok('down shop')).text).toContain('1 resource stays in doubt')
})
