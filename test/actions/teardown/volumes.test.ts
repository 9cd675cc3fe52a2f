import { expect, test } from '@jest/globals'
import { ONE, running, start, usePolicies } from '../../operations/running.ts'
import { addClaim, siteOfShop } from '../../phases/services.ts'
import { failing } from '../../simulator/nodes/script.ts'

type Played = Awaited<ReturnType<typeof start>>

const [KEPT, SCRATCH] = ['vol-0aaaaaaaaaaaaaaaa', 'vol-0bbbbbbbbbbbbbbbb']
const OUR_TAG = { 'rke2-action:cluster': 'shop' }
const QUESTION = 'type the cluster’s name'

const datastore = ({ account }: Played) => Object.values(account.fleet.datastores)[0]
const volumeIds = ({ world }: Played) => [...world.volumes.keys()]

/** Attaches two volumes to the cluster, of which KEPT has the reclaim policy Retain. */
function addVolumes(played: Played, tags: Record<string, string> = OUR_TAG): Played {
  const site = { ...siteOfShop(played), tags }
  for (const id of [KEPT, SCRATCH]) addClaim(played, site, id, site.instanceIds[0])
  datastore(played).retained = [KEPT]
  return played
}

test.each([
  ['our tag', OUR_TAG],
  ['only the cluster’s name', {}],
])('down keeps and names a Retain volume with %s', async (_, tags) => {
  const played = addVolumes(await running(), tags)
  usePolicies(played, ['teardown', 'kubernetes'])
  const dry = await played.ok('down shop --dry-run --json')
  expect(JSON.parse(dry.outputs.removed).volumes).not.toContain(KEPT)
  const { text } = await played.ok('down shop')
  expect(text).toMatch(new RegExp(`reclaim policy Retain.*delete-volume --volume-id ${KEPT}`, 's'))
  expect(volumeIds(played)).toEqual([KEPT])
})

test('a retained volume outlives sweeps, and the next cluster of that name', async () => {
  const played = addVolumes(await running())
  await played.ok('down shop')
  await played.wait('2d')
  expect((await played.ok('sweep')).text).toContain('no clusters were found')
  await played.ok(`up shop ${ONE} --checks api --teardown always`)
  expect(volumeIds(played)).toEqual([KEPT])
})

test('a volume that has outlived its PersistentVolume stays', async () => {
  const played = await running()
  addClaim(played, { instanceIds: [], tags: OUR_TAG }, KEPT)
  expect((await played.ok('down shop')).text).toContain('has left it behind')
  expect(volumeIds(played)).toEqual([KEPT])
})

test('a sweep keeps and names the volumes whose policy no server can tell', async () => {
  const played = addVolumes(await running(`${ONE} --ttl 25h`))
  await played.wait('2d')
  usePolicies(played, ['sweep'])
  const { outputs } = await played.ok('sweep --json')
  expect(JSON.parse(outputs.doubtful).map(({ id }) => id)).toEqual([KEPT, SCRATCH])
  expect(volumeIds(played)).toEqual([KEPT, SCRATCH])
})

/** What mark-volumes.py does while a server shuts down. */
function markVolumes({ world }: Played): void {
  for (const [id, policy] of [
    [KEPT, 'Retain'],
    [SCRATCH, 'Delete'],
  ])
    world.tags.set(id, { ...world.tags.get(id), 'rke2-action:reclaim-policy': policy })
}

test('the volumes of an expired cluster go by the policy that its servers have noted', async () => {
  const played = addVolumes(await running(`${ONE} --ttl 25h`))
  markVolumes(played)
  await played.wait('2d')
  usePolicies(played, ['sweep'])
  expect((await played.ok('sweep')).text).toContain('has the reclaim policy Retain')
  expect(volumeIds(played)).toEqual([KEPT])
})

test('a noted policy doesn’t count while a server runs, because it may have changed since', async () => {
  const played = addVolumes(await running())
  markVolumes(played)
  played.account.scripts['find-listed'] = failing('the API does not answer')
  await played.ok('down shop')
  expect(volumeIds(played)).toEqual([KEPT, SCRATCH])
})

test('only the servers of a cluster with storage: ebs note policies', async () => {
  const { ok } = await start()
  const installs = async (line: string) =>
    (await ok(`${line} --checks api`)).scripts.filter(({ name }) => name === 'install-volume-marks')
  expect(await installs(`up shop ${ONE} --storage ebs`)).toHaveLength(1)
  expect(await installs(`up blog ${ONE}`)).toHaveLength(0)
})

test.each(['list', 'sweep', 'down shop'])('%s names a kept volume until it is gone', async (line) => {
  const played = addVolumes(await running())
  await played.ok('down shop')
  await played.wait('30d')
  const { text } = await played.ok(line)
  expect(text).toContain(KEPT)
  expect(text).not.toContain('nothing is left')
  await played.call('ec2', 'DeleteVolume', { VolumeId: KEPT })
  await played.wait('1m')
  expect((await played.ok(line)).text).not.toContain(KEPT)
})

test('a deletion that has failed goes on with the same volumes', async () => {
  const played = addVolumes(await running())
  const repair = played.fail('ec2', 'DeleteVolume', 'UnauthorizedOperation')
  expect((await played.run('down shop')).exitCode).toBe(1)
  repair()
  await played.ok('down shop')
  expect(volumeIds(played)).toEqual([KEPT])
})

test('a role that can’t mark the volume deletes the machines, keeps the volume, and says what it needs', async () => {
  const played = addVolumes(await running())
  usePolicies(played, ['teardown', 'kubernetes'], ['ec2:CreateTags'])
  expect(await played.run('down shop')).toFailWith('volumes-not-marked', 'deploy the stack again')
  expect(played.names()).toEqual([])
  expect(volumeIds(played)).toEqual([KEPT])
})

test('a cluster that ends with its job loses its Retain volumes', async () => {
  const played = addVolumes(await running())
  await played.ok('up shop --checks api --teardown always')
  expect(volumeIds(played)).toEqual([])
})

async function atTerminal(answers: string[]) {
  return start({ terminal: { columns: 200, rows: 40, type: () => answers.shift() } })
}

test('at a terminal, only the cluster’s name lets down erase volumes', async () => {
  const played = await atTerminal(['yes\n', 'shop\n'])
  await played.ok(`up shop ${ONE} --checks api --ttl 4h`)
  datastore(played).workloads = { volumes: [{}, {}] }
  const declined = await played.run('down shop')
  expect(declined.exitCode).toBe(1)
  expect(declined.text).toMatch(/2 persistent volumes.*Not confirmed/s)
  expect(played.names()).toHaveLength(2)
  await played.ok('down shop')
  expect(played.names()).toEqual([])
})

test('at a terminal, down asks before it erases own machines, unless --confirm names the cluster', async () => {
  const played = await atTerminal(['\n'])
  const options = '--machines own --servers 1 --agents 0'
  await played.ok(`invite site ${options}`)
  await played.joinOwn({ cluster: 'site', role: 'server', hostname: 'rack-1', software: [] })
  expect((await played.run('down site')).text).toMatch(/erases RKE2 .* on rack-1.*Not confirmed/s)
  expect((await played.run('down site --confirm shop')).text).toContain('must be the name of the cluster')
  expect(played.world.registrations.size).toBe(1)
  expect((await played.ok('down site --confirm site')).text).not.toContain(QUESTION)
})

test('at a terminal, down asks nothing about a cluster without volumes, or a missing one', async () => {
  const { ok } = await atTerminal([])
  await ok(`up shop ${ONE} --checks api --ttl 4h`)
  expect((await ok('down shop')).text).not.toContain(QUESTION)
  expect((await ok('down shop')).text).not.toContain(QUESTION)
})
