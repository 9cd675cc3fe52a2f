import { expect, test } from '@jest/globals'
import { ONE, running } from '../../operations/running.ts'
import { observe } from '../../simulator/observe.ts'
import { inGit, restartsIn, STAGING } from './in-git.ts'

const idsOf = (machines) => machines.map(({ instanceId }) => instanceId)
const launchesIn = ({ calls }) =>
  calls.filter((call) => /^SendCommand join-(server|agent)$|^SendCommand leave-etcd$/.test(call))

test('a protected cluster replaces its servers one at a time, each new one first and in the same zone', async () => {
  const { up, machines, world, refused } = await inGit({ ...STAGING, 'rke2-version': 'v1.35' })
  const servers = () => machines().filter(({ role }) => role === 'server')
  const [before] = servers()
  const result = await up({ 'server-instance-type': 'm7i.large', 'rke2-version': 'v1.36' })
  expect(launchesIn(result)).toEqual(
    new Array(3).fill(['SendCommand join-server', 'SendCommand leave-etcd']).flat(),
  )
  expect(new Set(restartsIn(result))).toEqual(
    new Set(idsOf(machines().filter(({ role }) => role === 'agent'))),
  )
  expect(
    servers().map(({ type, ca, members, version }) => [type, ca, members.length, version.slice(0, 5)]),
  ).toEqual(new Array(3).fill(['m7i.large', before.ca, 3, 'v1.36']))
  const instances = servers().map(({ instanceId }) => world.instances.get(instanceId))
  expect(new Set(instances.map(({ subnetId }) => subnetId)).size).toBe(3)
  expect(servers().map(({ tags }) => tags['rke2-action:protection'])).toEqual(
    new Array(3).fill(before.tags['rke2-action:protection']),
  )
  await refused('down shop', 'cluster-protected')
})

test('the only server needs confirm, and the stored kubeconfig follows it', async () => {
  const { ok, refused, machines, account } = await running(ONE)
  await refused('up shop --server-instance-type m7i.large', 'confirmation-required', 'only server')
  await ok('up shop --server-instance-type m7i.large --confirm shop --checks nodes')
  const [, server] = machines()
  expect(server).toMatchObject({ type: 'm7i.large', members: [server.address] })
  expect(account.readParameter('/rke2-action/shop/kubeconfig')).toContain(`//${server.address}:6443`)
  expect(observe(account).trusted.shop).toBe(server.ca)
})

test('the backup that is advised before that has a destination outside the server', async () => {
  const { refused } = await running(ONE)
  const line = 'up shop --server-instance-type m7i.large'
  await refused(line, 'confirmation-required', 'backup shop --backup-to s3://BUCKET/FOLDER')
  await refused(`${line} --backup-to s3://acme`, 'confirmation-required', 'backup shop --backup-to s3://acme')
})

test.each(['SendCommand join-agent', 'SendCommand drain-node', 'TerminateInstances'])(
  'a run that is killed at %s is finished by the next one, without a spare machine',
  async (call) => {
    const { merge, run, wait, ok, machines } = await inGit()
    const line = `up ${merge({ 'agent-instance-type': 'm7i.large' })} --checks nodes`
    expect((await run(line, { signal: 'SIGKILL', at: new RegExp(call) })).interruptedAt).toBe(call)
    await wait('10m')
    await ok('up shop --checks nodes')
    expect(machines().map(({ type }) => type)).toEqual([
      'm7i.large',
      'm7i.large',
      't3.large',
      't3.large',
      't3.large',
    ])
  },
)

test('a server that is lost while another one is leaving is replaced before that one goes', async () => {
  const { merge, run, wait, ok, machines, lose } = await inGit()
  const line = `up ${merge({ 'server-instance-type': 'm7i.large' })} --checks nodes`
  await run(line, { signal: 'SIGKILL', at: /SendCommand leave-etcd/ })
  const servers = () => machines().filter(({ role }) => role === 'server')
  const lost = servers().find(({ tags, type }) => !tags['rke2-action:leaving'] && type === 't3.large')
  await lose(lost.name)
  await wait('10m')
  const { text } = await ok('up shop --checks nodes')
  expect(servers().map(({ type, members }) => [type, members.length])).toEqual(
    new Array(3).fill(['m7i.large', 3]),
  )
  expect(text).not.toContain('not the tags of this cluster')
})

test('a machine that somebody has resized stays in a repair, and is replaced if the run names a type', async () => {
  const { ok, machines, world } = await running()
  const [{ instanceId }] = machines()
  world.instances.get(instanceId).type = 'm7i.large'
  await ok('up shop --checks api')
  expect(idsOf(machines())).toContain(instanceId)
  await ok('up shop --agent-instance-type t3.large --checks api')
  expect(idsOf(machines())).not.toContain(instanceId)
})

test('a type that does not exist is refused before it is stored', async () => {
  const { refused, account } = await running()
  await refused('up shop --agent-instance-type x9.large', 'instance-type-unusable')
  expect(account.readParameter('/rke2-action/settings.shop/1')).not.toContain('x9')
})

test('a security group comes and goes with new machines', async () => {
  const { call, world, up, machines, plannedSteps } = await inGit()
  const [VpcId] = world.network.vpcs.keys()
  const [{ GroupId }] = await call('ec2', 'CreateSecurityGroup', {
    GroupName: 'ssh',
    Description: 'ssh',
    VpcId,
  })
  const attached = () =>
    machines().filter(({ instanceId }) =>
      JSON.stringify(world.interfaces.get(world.instances.get(instanceId).interfaceId)).includes(GroupId),
    )
  await up({ 'security-group-ids': GroupId })
  expect(attached()).toHaveLength(5)
  await up({ 'security-group-ids': undefined })
  expect([attached(), await plannedSteps({})]).toEqual([[], '0'])
})

test('a newer image changes no machine, until upgrade is asked to replace them', async () => {
  const { up, ok, machines, world } = await inGit()
  const before = idsOf(machines())
  for (const instanceId of before.slice(0, 3))
    world.instances.get(instanceId).imageId = 'ami-0000000000000dead'
  await up({})
  await ok('upgrade shop --checks nodes')
  expect(idsOf(machines())).toEqual(before)
  await ok('upgrade shop --replace-outdated --checks nodes')
  expect(idsOf(machines()).filter((id) => before.includes(id))).toEqual(before.slice(3))
  expect(machines()).toHaveLength(5)
  expect((await ok('upgrade shop --replace-outdated --checks nodes')).text).toContain('nothing to upgrade')
})

test('when machines must go, outdated ones go first', async () => {
  const { ok, machines } = await running('--servers 1 --agents 2')
  await ok('uses provision-nodes+join-agents shop --agents 3 --agent-instance-type m7i.large')
  await ok('scale shop --agents 1')
  expect(machines()[0].type).toBe('m7i.large')
})
