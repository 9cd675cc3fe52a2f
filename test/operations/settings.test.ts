import { expect, test } from '@jest/globals'
import { ONE, running, start } from './running.ts'

const GROUPS = "--servers 1 --balancer none --node-groups '[{name: db, count: 1, instance-type: m7i.large}]'"

test('scale keeps what it is not given', async () => {
  const { ok, refused, machines } = await running(GROUPS)
  const before = machines()
  for (const line of ['scale shop --servers 1', 'scale shop', 'uses scale shop --servers 1']) await ok(line)
  expect(machines()).toEqual(before)
  await refused('scale shop --agents 3', 'settings-invalid', 'node groups (db: 1)')
})

test('save keeps the settings for its copies', async () => {
  const { ok, machines } = await running(GROUPS)
  await ok('save shop --as golden')
  await ok('up test --from golden')
  await ok('up test')
  expect(machines('test').map(({ type }) => type)).toEqual(machines('shop').map(({ type }) => type))
})

test('a smaller size that provision-nodes has stored is no order for scale', async () => {
  const { ok, names } = await running('--servers 1 --agents 2')
  expect((await ok('uses provision-nodes shop --agents 1')).text).toContain('the root action with agents: 1')
  await ok('scale shop --servers 3')
  expect(names()).toHaveLength(5)
  await ok('scale shop --agents 1')
  expect(names()).toHaveLength(4)
})

test('what applies to new machines reaches those of later runs', async () => {
  const { ok, machines } = await running()
  expect(
    (await ok('uses provision-nodes shop --agent-instance-type m7i.large --volume-size 100')).text,
  ).toMatch(/volume-size: 30 → 100/)
  await ok('scale shop --agents 2')
  expect(machines().map(({ type, volumeSize }) => `${type} ${volumeSize}`)).toEqual([
    't3.large 30',
    'm7i.large 100',
    't3.large 30',
  ])
})

test('upgrade names each key that it adds or removes, also in a dry run', async () => {
  const { ok } = await running(`${ONE} --rke2-config '{kubelet-arg: [max-pods=200]}'`)
  const { text } = await ok("upgrade shop --rke2-config 'debug: true' --dry-run")
  expect(text).toContain('rke2-config: adds debug; removes kubelet-arg')
  expect(text).toMatch(/config.yaml of every agent: removes kubelet-arg/)
})

test.each(['SIGINT', 'SIGKILL'])(
  'after %s, a bare upgrade gives the new setting to the other nodes',
  async (signal) => {
    const { ok, run, machines } = await running()
    await run("upgrade shop --rke2-config 'debug: true'", { signal, at: /upgrade-rke2/ })
    expect((await ok('backup shop --on-server')).text).toMatch(
      /not all nodes have the new rke2-config.* up shop/,
    )
    await ok('upgrade shop')
    expect(machines().map(({ config }) => config.debug)).toEqual([true, true])
    expect((await ok('upgrade shop')).text).toContain('nothing to upgrade')
  },
)

test('a change that was interrupted can be taken back', async () => {
  const { ok, run, machines } = await running()
  await run("upgrade shop --rke2-config 'debug: true'", { signal: 'SIGINT', at: /upgrade-rke2/ })
  await ok("upgrade shop --rke2-config '{}'")
  expect(machines().map(({ config }) => config.debug)).toEqual([undefined, undefined])
})

test.each(['upgrade shop --restart', 'scale shop --agents 2', 'backup shop --on-server'])(
  'after a killed save, %s names up at once',
  async (line) => {
    const { run, refused } = await running()
    await run('save shop --as golden', { signal: 'SIGKILL', at: /CreateImage/ })
    await refused(line, 'unfinished-work', 'a save', 'rke2-action up shop')
  },
)

test('plan names what up would repair, before it can plan an upgrade', async () => {
  const { ok, account } = await running('--servers 1 --agents 2 --rke2-version v1.35')
  account.scripts['running-nodes'] = () => ({
    leads: true,
    groups: [{ version: 'v1.35.4+rke2r1', names: [['shop-server-1'], ['shop-agent-1']] }],
  })
  const { text } = await ok('plan shop --rke2-version v1.36')
  expect(text).toMatch(/1\. restart RKE2 to re-register the deleted Node on shop-agent-2/)
  expect(text).toMatch(/2\. repair the cluster, and then plan/)
})

test('up stores no size that scale would refuse', async () => {
  const { refused } = await running()
  await refused('up shop --agents 0', 'no-node-for-pods')
})

test('advice for a missing machine has its numbers, and no other setting', async () => {
  const { lose, run } = await running()
  await lose('shop-agent-1')
  const { text } = await run('upgrade shop')
  expect(text).toContain('up shop --servers 1 --agents 1')
  expect(text).not.toContain('--clusterName')
})

test('recover names a machine that an interrupted scale has yet to remove', async () => {
  const { ok, run } = await running('--servers 3 --agents 1')
  await run('scale shop --servers 1', { signal: 'SIGKILL', at: /leave-etcd/ })
  expect((await ok('recover shop --dry-run')).text).toContain('finish the removal of shop-server-3')
})

test('without a quorum nothing is launched, also for fewer servers or after an interrupted recovery', async () => {
  const played = await running('--servers 3 --agents 1')
  const { run, refused } = played
  await played.lose('shop-server-1', 'shop-server-2')
  await refused('scale shop --servers 1 --agents 2', 'quorum-lost', /Nothing was launched.*recover shop/)
  await refused('recover shop', 'confirmation-required')
  await played.ok('recover shop --confirm shop --dry-run')
  expect(Object.values(played.account.fleet.machines).flatMap(({ disk }) => disk.copies)).toEqual([])
  await run('recover shop --confirm shop', { signal: 'SIGINT', at: /copy-data/ })
  await refused('up shop', 'quorum-lost', /Nothing was launched.*recover shop/)
})

test('verify names a change of a setting that has stopped, and up finishes it', async () => {
  const line = 'verify shop'
  const { ok, run } = await running()
  await run("upgrade shop --rke2-config 'debug: true'", { signal: 'SIGINT', at: /upgrade-rke2/ })
  expect((await ok(line)).text).toMatch(/not all nodes have the new rke2-config.* up shop/)
  await ok('up shop')
  expect((await ok(line)).text).not.toContain('not all nodes')
})

test('an unfinished cluster refuses node groups that leave out its agents', async () => {
  const { run, wait, refused } = await start()
  await run(`up shop ${ONE}`, { signal: 'SIGKILL', at: /install-rke2/ })
  await wait('10m')
  await refused("up shop --node-groups '[{name: db, count: 1}]'", 'group-undefined')
})

test('an upgrade restarts the leader of etcd last', async () => {
  const { ok } = await running('--servers 3 --agents 0')
  const { steps } = (await ok('upgrade shop --restart --dry-run --json')).outputs
  expect(steps.match(/shop-server-\d/g).at(-1)).toBe('shop-server-1')
})
