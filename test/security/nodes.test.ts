import { beforeAll, describe, expect, test } from '@jest/globals'
import { authorizeAction } from '../../local-cloud/src/simulated-aws/services/authorize.ts'
import { issueKey } from '../../local-cloud/src/simulated-aws/world/issued-key.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { runPhases } from '../../src/context/phase.ts'
import { inviteWith } from '../../src/features/own-machines/invite-machines.ts'
import { ONE, start } from '../operations/running.ts'
import { refusalOf } from '../simulator/account/node-role.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

// The rows "a pod", "an agent" and "a server" of SECURITY.md.

const KEY = 'arn:aws:kms:eu-west-1:123456789012:key/1234abcd'
const OWN = '/rke2-action/shop'

/** What the role of a machine allows. */
function rightsOf(world: World, machine: string) {
  const may = (action: string, input: object) => refusalOf(world, machine, action, input) === undefined
  return {
    may,
    reads: (Name: string) => may('ssm:GetParameter', { Name, WithDecryption: true }),
    writes: (Name: string) =>
      may('ssm:PutParameter', { Name, KeyId: KEY }) || may('ssm:PutParameter', { Name }),
    tags: (Key: string, Value: string) =>
      may('ssm:AddTagsToResource', {
        ResourceType: 'Parameter',
        ResourceId: `${OWN}/kubeconfig`,
        Tags: [{ Key, Value }],
      }),
    mayOn(action: string, resource: string) {
      const { accessKeyId } = issueKey(world, machine, 'role')
      try {
        authorizeAction(world, { accessKeyId, region: world.region }, action, resource)
        return true
      } catch (error) {
        expect(error).toMatchObject({ code: 'AccessDenied' })
        return false
      }
    },
  }
}

describe('in a cluster with a key, backups, volumes and load balancers', () => {
  let world: World
  let [server, agent]: ReturnType<typeof rightsOf>[] = []
  let parameters: string[]
  let hops: Record<string, number>

  beforeAll(async () => {
    const played = await start()
    world = played.world
    await played.ok(`up other ${ONE} --checks connectivity`)
    await played.ok(
      `up shop ${ONE} --checks connectivity --kms-key ${KEY} --storage ebs --cloud-provider aws --backup-to s3://acme --registries '{mirrors: {docker.io: {endpoint: [https://m.example]}}}'`,
    )
    await played.ok('backup shop')
    const idOf = (name: string) => played.machines().find((one) => one.name === name)?.instanceId ?? ''
    ;[server, agent] = [rightsOf(world, idOf('shop-server-1')), rightsOf(world, idOf('shop-agent-1'))]
    parameters = [...world.parameters.keys()].sort((a, b) => a.localeCompare(b))
    hops = Object.fromEntries(
      played.machines().map(({ name, instanceId }) => [name, world.instances.get(instanceId)?.hopLimit]),
    )
  })

  test('every secret of the cluster has the key, and so has the key of backups', () => {
    const withKey = parameters.filter((name) => world.parameters.get(name)?.keyId === KEY)
    expect(withKey).toEqual(parameters.filter((name) => !name.includes('other')))
    expect(withKey).toEqual(expect.arrayContaining([`${OWN}/kubeconfig`, '/rke2-action-backups/key']))
  })

  test('a pod is too far from the metadata service, also with storage: ebs', () => {
    expect(hops).toEqual({ 'other-server-1': 1, 'other-agent-1': 1, 'shop-server-1': 1, 'shop-agent-1': 1 })
  })

  test('an agent reads its token, and writes nothing', () => {
    expect(parameters.filter(agent.reads)).toEqual([`${OWN}/agent-token`])
    expect([...parameters, `${OWN}/new`].filter(agent.writes)).toEqual([])
    expect(agent.tags('team', 'a')).toBe(false)
  })

  test('a server reads the parameters of its cluster, and writes only the kubeconfig', () => {
    expect(parameters.filter(server.reads)).toEqual(
      ['agent-token', 'kubeconfig', 'registries', 'token'].map((name) => `${OWN}/${name}`),
    )
    expect([...parameters, `${OWN}/new`].filter(server.writes)).toEqual([`${OWN}/kubeconfig`])
  })

  test('a server cannot postpone the sweep by a tag on its parameter, nor name another cluster', () => {
    expect([server.tags('team', 'a'), server.tags('rke2-action:cluster', 'shop')]).toEqual([true, true])
    expect(server.tags('rke2-action:hold-until', '2099-01-01')).toBe(false)
    expect(server.tags('rke2-action:expires-at', '2099-01-01')).toBe(false)
    expect(server.tags('rke2-action:cluster', 'other')).toBe(false)
    expect(world.tags.get(`parameter/${OWN}/kubeconfig`)).toHaveProperty(['rke2-action:expires-at'])
  })

  test('only a server reaches backups, and only those of its cluster', () => {
    for (const action of ['s3:GetObject', 's3:PutObject']) {
      const onBackups = (cluster: string) =>
        [server, agent].map(({ mayOn }) => mayOn(action, `arn:aws:s3:::acme/${cluster}/a.db`))
      expect([onBackups('shop'), onBackups('other')]).toEqual([
        [true, false],
        [false, false],
      ])
    }
  })

  test('only a server has the rights of the controllers for volumes and load balancers', () => {
    for (const action of ['ec2:DescribeVolumes', 'elasticloadbalancing:DescribeLoadBalancers'])
      expect([server.mayOn(action, '*'), agent.mayOn(action, '*')]).toEqual([true, false])
  })

  test('no machine uses the key directly, runs commands, or changes roles', () => {
    for (const { may, mayOn } of [server, agent]) {
      expect(mayOn('kms:Decrypt', KEY)).toBe(false)
      expect(
        may('ssm:SendCommand', {
          DocumentName: 'AWS-RunShellScript',
          InstanceIds: [...world.instances.keys()],
        }),
      ).toBe(false)
      expect(may('iam:PutRolePolicy', { RoleName: 'rke2-shop-eu-west-1' })).toBe(false)
    }
  })

  test('a role that may read all parameters reads only those without the key', () => {
    const name = 'rke2-other-euwest1-a'
    const role = world.roles.get(name)
    const all = JSON.stringify({ Statement: { Effect: 'Allow', Action: 'ssm:*', Resource: '*' } })
    world.roles.set(name, { ...role, inline: new Map([['all', all]]) })
    const [id = ''] = [...world.instances].find(([, { profileName }]) => profileName === name) ?? []
    const { reads, may } = rightsOf(world, id)
    expect(parameters.filter(reads)).toEqual(parameters.filter((one) => one.includes('other')))
    expect(may('ssm:PutParameter', { Name: '/a', KeyId: KEY })).toBe(false)
  })
})

test('of your own machines, only a server reads the servers’ token or a script that joins', async () => {
  const { context, join, world } = await fakeCluster({
    machines: 'own',
    ...{ servers: 1, agents: 1, balancer: 'nginx', 'balancer-address': '192.168.10.5' },
    'kms-key': KEY,
  })
  await runPhases([inviteWith({})], context)
  for (const role of ['server', 'agent', 'balancer']) await join(role, role)
  const [server, agent, balancer] = [...world.registrations.keys()].map((id) => ({
    id,
    ...rightsOf(world, id),
  }))
  const all = ['token', 'kubeconfig', 'join-server', 'join-agent', 'agent-token', 'balancer']
  const readBy = ({ reads }) => all.filter((name) => reads(`/rke2-action/pr-42/${name}`))
  expect([server, agent, balancer].map(readBy)).toEqual([all, all.slice(-2), all.slice(-2)])
  const Tags = [{ Key: 'rke2-action:role', Value: 'server' }]
  expect(
    agent.may('ssm:AddTagsToResource', { ResourceType: 'ManagedInstance', ResourceId: agent.id, Tags }),
  ).toBe(false)
})

test('an invitation that gives agents the role of the servers is replaced', async () => {
  const { context, world } = await fakeCluster({
    machines: 'own',
    servers: 1,
    agents: 1,
    balancer: 'none',
  })
  await runPhases([inviteWith({})], context)
  const ofServers = 'rke2-pr-42-eu-west-1'
  for (const [id, activation] of world.activations)
    world.activations.set(id, { ...activation, iamRole: ofServers })
  await runPhases([inviteWith({})], context)
  expect([...world.activations.values()].map(({ iamRole }) => iamRole)).toEqual([
    ofServers,
    'rke2-pr-42-euwest1-a',
  ])
})
