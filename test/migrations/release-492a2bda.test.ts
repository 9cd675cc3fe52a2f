import { expect, test } from '@jest/globals'
import { parseSettings } from '../../src/settings/stored/kept-settings.ts'
import { start } from '../operations/running.ts'
import { MAIN, PULL_REQUEST } from '../security/stack.ts'
import { withStack } from '../security/with-stack.ts'
import { recordedStack } from './recordings.ts'

// record-release.ts has the commands behind each recording. report-fields.test.ts opens the report.

const open = (name: string) => start({ from: `492a2bda-${name}` })
const storedSettings = ({ account }, cluster = 'shop') =>
  parseSettings(account.readParameter(`/rke2-action/settings.${cluster}/1`))
const identities = ({ machines }) =>
  machines().map(({ instanceId, ca, config }) => ({ instanceId, ca, config }))

const AGENT = { 'node-label': ['team=web'], 'kubelet-arg': expect.arrayContaining(['max-pods=200']) }
const agentConfig = ({ machines }, name: string) => machines().find((one) => one.name.endsWith(name))?.config

test.each(['ec2', 'own', 'protected'])(
  'up changes no machine and no setting of the cluster "%s"',
  async (name) => {
    const played = await open(name)
    const machines = identities(played)
    const settings = storedSettings(played)
    expect(Object.keys(settings).length).toBeGreaterThan(50)
    const { text } = await played.ok('up shop')
    expect(text).not.toMatch(/warning/i)
    expect(identities(played)).toEqual(machines)
    expect(storedSettings(played)).toMatchObject(settings)
  },
)

test('a cluster on EC2 gives new machines its settings and images, and is deleted whole', async () => {
  const played = await open('ec2')
  const { ok, world } = played
  const { scripts } = await ok("scale shop --node-groups '[{name: db, count: 2, instance-type: m7i.large}]'")
  expect(agentConfig(played, 'agent-2')).toMatchObject({ 'kubelet-arg': AGENT['kubelet-arg'] })
  expect(scripts.map(({ name }) => name)).toContain('load-image')
  await ok('backup shop')
  await ok('down shop')
  expect(played.names()).toEqual([])
  expect([...world.parameters.keys()]).toEqual(['/rke2-action-backups/key'])
  expect([...world.buckets.keys()]).toEqual(['acme'])
})

test('a protected cluster stays protected', async () => {
  const { ok, refused, wait, names } = await open('protected')
  await wait('400d')
  await ok('sweep')
  expect(names()).toHaveLength(2)
  await refused('down shop', 'cluster-protected')
})

test.each([
  ['backup', '--restore-from s3://acme/shop --isolate false --balancer none --min-zones 1'],
  ['save', '--from golden'],
])('a %s starts a cluster with its settings', async (name, options) => {
  const played = await open(name)
  await played.ok(`up again ${options} --ttl 1d`)
  expect(agentConfig(played, 'agent-1')).toMatchObject(AGENT)
  expect(storedSettings(played, 'again')).toMatchObject({
    'server-labels': ['team=shop'],
    'node-setup': 'modprobe nfs\n',
  })
})

test('a stack keeps its key, its boundary and its budget', async () => {
  const { actAs, ok, refused, world } = await withStack({}, {}, recordedStack('492a2bda'))
  actAs(PULL_REQUEST)
  await refused('up pr-1 --volume-size 2000', 'budget-exceeded', 'PullRequestVolumeSize')
  actAs(MAIN)
  await ok('up shop --servers 1 --agents 0 --balancer none --ttl 1d --checks api')
  expect(world.parameters.get('/rke2-action/shop/token').keyId).toMatch(/^arn:aws:kms:/)
  expect(world.roles.get('rke2-shop-eu-west-1').permissionsBoundary).toMatch(/policy\/Boundary$/)
})

test('a range that it opened is closed when allowed-cidrs no longer lists it', async () => {
  const { ok, world } = await open('ec2')
  await ok('up shop --checks api --allowed-cidrs 203.0.113.0/24')
  const { rules } = [...world.securityGroups.values()].find(({ name }) => name === 'shop-balancer')
  const ranges = rules.flatMap(({ fromPort, peer }) => (fromPort === 6443 && peer.cidr) || [])
  expect(ranges.filter((range) => !range.startsWith('172.'))).toEqual(['203.0.113.0/24'])
})
