import { expect, test } from '@jest/globals'
import { after, ONE, running, start } from '../running.ts'

const FIVE = 'provision-nodes+bootstrap-first-server+join-servers+join-agents+install-cilium'
const REST = FIVE.replace('provision-nodes+', '')
const provisioned = () => after('uses provision-nodes shop --agents 1')

test('a late ttl is refused, and the step names provision-nodes', async () => {
  const { refused, account } = await provisioned()
  const line = "uses bootstrap-first-server shop --config '{ttl: 30d, protect: true}'"
  await refused(line, 'setting-too-late', 'Give ttl, protect to provision-nodes')
  expect(JSON.parse(account.readParameter('/rke2-action/settings.shop/1')).ttl).toBe('4h')
})

test('before a node has started, an input replaces config without an unfinished change', async () => {
  const { ok, machines } = await start()
  const { text } = await ok(
    `uses ${FIVE} shop ${ONE} --config '{rke2-config: {debug: false}, agent-labels: a=1}' --bootstrap-first-server:rke2-config 'debug: true' --join-agents:agent-labels a=2`,
  )
  expect(text).not.toContain('::warning')
  expect(machines()[0].config).toMatchObject({ debug: true, 'node-label': ['a=2'] })
})

test('a range on bootstrap-first-server is checked against the VPC, and a running cluster refuses another', async () => {
  const { ok, refused } = await provisioned()
  await refused('uses bootstrap-first-server shop --cluster-cidr 172.31.0.0/16', 'cidr-overlap')
  await ok('uses bootstrap-first-server shop')
  await refused(
    'uses bootstrap-first-server shop --cluster-cidr 10.142.0.0/16',
    'settings-invalid',
    'cluster-cidr',
  )
  await refused('uses join-servers shop --cluster-cidr 10.142.0.0/16', 'setting-too-late', 'cluster-cidr')
})

test('an image may be built after provision-nodes, but install-cilium refuses a missing one', async () => {
  const { ok, refused, directory, machines } = await start()
  const config = `--all:config 'images: ${directory}/first.tar'`
  await ok(`uses ${FIVE.replace('+install-cilium', '')} shop ${ONE} ${config}`)
  await refused(`uses install-cilium shop ${config}`, 'file-missing', 'first.tar')
  await ok("uses install-cilium shop --config '{ images: ./first.tar }'")
  expect(machines().map(({ image }) => Boolean(image))).toEqual([true, true])
})

test('the reusable workflows refuse a missing image before anything is created', async () => {
  await (await start()).refused("uses check-inputs --config 'images: missing.tar'", 'file-missing')
})

test.each([
  ['all', undefined],
  ['bootstrap-first-server', expect.stringContaining('shop')],
])('with api-access on %s, the job’s own KUBECONFIG becomes %p', async (step, expected) => {
  const { ok } = await provisioned()
  const { variables, outputs } = await ok(
    `uses ${REST} shop --env:KUBECONFIG /own --${step}:config 'api-access: balancer'`,
  )
  expect([variables.KUBECONFIG, outputs['kubeconfig-path']]).toEqual([
    expected,
    expect.stringContaining('shop'),
  ])
})

test('without install-cilium, snapshots notices that backups were never set up', async () => {
  const { ok, run } = await start()
  await ok(`uses ${FIVE.replace('+install-cilium', '')} shop ${ONE} --config 'backup-to: s3://acme'`)
  expect((await run('uses verify-ha shop --checks snapshots')).text).toMatch(
    /::error.*no server is set up for backups/,
  )
  await ok('backup shop')
  expect((await ok('uses verify-ha shop --checks snapshots')).text).not.toContain('set up for backups')
})

test('join-agents fails for a mistyped name', async () => {
  expect((await (await running()).run('uses join-agents shpo')).exitCode).toBe(1)
})

test('install-cilium before the joins names them', async () => {
  const { ok, refused } = await provisioned()
  await ok('uses bootstrap-first-server shop')
  await refused('uses install-cilium shop', 'nodes-not-joined', 'join-servers, then join-agents')
})

test('the mode 0644 is no change from 644', async () => {
  const { ok } = await running(`${ONE} --rke2-config 'write-kubeconfig-mode: "644"'`)
  const { text } = await ok(`uses ${FIVE} shop --all:config 'rke2-config: {write-kubeconfig-mode: 0644}'`)
  expect(text).not.toMatch(/::warning|new setting/)
})

test('verify-ha after the root action restarts the recorders after a drill, and takes the same config in silence', async () => {
  const { ok } = await start()
  const { calls, text } = await ok(
    "uses cluster+verify-ha shop --agents 1 --cluster:checks api --all:config 'join: serial' --verify-ha:drills lose-one-server",
  )
  expect(calls.lastIndexOf('SendCommand record-workloads')).toBeGreaterThan(calls.indexOf('StartInstances'))
  expect(text).not.toContain('can’t apply')
})

test('a shared config does not undo a range that an input of provision-nodes has overridden', async () => {
  const { ok, machines } = await start()
  await ok(`uses ${FIVE} shop ${ONE} --cluster-cidr 10.152.0.0/16 --all:config 'cluster-cidr: 10.142.0.0/16'`)
  expect(machines().at(-1).config['cluster-cidr']).toBe('10.152.0.0/16')
})

test('a shared config is not late with the values that inputs of provision-nodes have overridden', async () => {
  const { ok, machines } = await start()
  const config = "--all:config '{rke2-version: v1.34, volume-size: 40, logs-of: data}'"
  const { text } = await ok(
    `uses ${FIVE} shop ${ONE} --rke2-version v1.35 --volume-size 50 --logs-of shop ${config}`,
  )
  expect(text).not.toContain('can’t apply')
  expect(machines().map(({ volumeSize }) => volumeSize)).toEqual([50, 50])
})

test('another value on a later step is refused, also if the cluster does not store the setting', async () => {
  const { run } = await start()
  const result = await run(`uses ${FIVE} shop ${ONE} --logs-of shop --join-agents:config 'logs-of: data'`)
  expect(result).toFailWith('setting-too-late', 'Give logs-of to provision-nodes')
})

test('a later job accepts what an earlier one may have had, and a ttl that was extended since', async () => {
  const { ok, wait } = await running()
  await ok('up shop --ttl 10h --checks api')
  await wait('7h')
  const { text } = await ok("uses verify-ha shop --checks api --config '{logs-of: shop, ttl: 4h}'")
  expect(text).toMatch(/::warning.*Give logs-of to provision-nodes/)
})
