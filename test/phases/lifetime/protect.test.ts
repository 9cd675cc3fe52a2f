import { expect, test } from '@jest/globals'
import { permissions } from '../../../src/decisions/permissions/all-permissions.ts'
import { rolePolicy } from '../../../src/decisions/permissions/role-policy.ts'
import { SHARED_TOKEN } from '../../migrations/recordings.ts'
import { ONE, running, start } from '../../operations/running.ts'
import { createRole, MAIN } from '../../security/stack.ts'
import { withStack } from '../../security/with-stack.ts'

type Played = Awaited<ReturnType<typeof start>>

const SINGLE = '--servers 1 --agents 0 --balancer none'
const THREE = '--servers 1 --agents 2 --balancer none'

/** For each machine, what a shutdown does and whether it has termination protection. */
const inEc2 = ({ world }: Played) =>
  [...world.instances.values()]
    .filter(({ state }) => state !== 'terminated')
    .map(
      ({ shutdownBehavior, terminationProtected }) =>
        `${shutdownBehavior}${terminationProtected ? ', locked' : ''}`,
    )

const serverOf = ({ machines }: Played) =>
  machines().find(({ name }) => name === 'shop-server-1')?.instanceId ?? ''

const setLock = (played: Played, InstanceId: string, Value: boolean) =>
  played.call('ec2', 'ModifyInstanceAttribute', { InstanceId, DisableApiTermination: { Value } })

/** An account with the role `old`, whose policies can't modify instances. */
async function withOldRole() {
  const played = await withStack()
  const rights = permissions.filter(({ action }) => action !== 'ec2:ModifyInstanceAttribute')
  await createRole(
    played.iam,
    'old',
    ['deploy', 'teardown', 'kms'].map((name) => rolePolicy(rights, name)),
  )
  return played
}

test('nothing deletes a protected cluster', async () => {
  const { ok, refused, run, wait, names } = await running('--servers 1 --agents 2 --ttl 2h --protect')
  for (const line of [
    'down shop',
    'down shop --dry-run',
    'uses teardown shop',
    'up shop --teardown always',
    'save shop --as golden --then delete',
  ])
    await refused(line, 'cluster-protected')
  await ok('up shop --ttl 1h')
  await ok('scale shop --agents 3')
  await wait('400d')
  expect((await ok('sweep')).text).toMatch(/shop stays: it is protected; cost so far, in USD: \d+/)
  expect((await ok('list')).text).toMatch(/shop .* protected +\d+\.\d\d/)
  await run('up shop --teardown on-failure -- false')
  expect(names()).toHaveLength(4)
})

test('a new cluster that is protected stays after a failure too', async () => {
  const { run, names } = await start()
  expect((await run(`up shop ${ONE} --protect --teardown on-failure -- false`)).text).toMatch(
    /shop stays: it is protected/,
  )
  expect(names()).toHaveLength(2)
})

test('a cluster of an earlier release can be protected, and its ttl counts from the end of that', async () => {
  const played = await start({ from: `${SHARED_TOKEN}-small` })
  const { ok, wait, names } = played
  expect((await ok('up shop --protect')).text).toMatch(/USD a month/)
  expect(inEc2(played)).toEqual(['stop, locked', 'stop, locked'])
  await wait('10d')
  await ok('up shop --protect=false --ttl 90m')
  expect(inEc2(played)).toEqual(['stop', 'stop'])
  await wait('80m')
  expect(played.machines().map(({ state }) => state)).toEqual(['running', 'running'])
  await wait('11m')
  expect(played.machines().map(({ state }) => state)).toEqual(['stopped', 'stopped'])
  await ok('sweep')
  expect(names()).toEqual([])
})

test('a protected cluster that has lost its machines can still be deleted, and a copy is not protected', async () => {
  const played = await running(`${ONE} --protect`)
  const { ok, call, machines, refused, names } = played
  await ok('save shop --as golden')
  await ok('up test --from golden')
  await ok('down test')
  const InstanceIds = machines().map(({ instanceId }) => instanceId)
  for (const id of InstanceIds) await setLock(played, id, false)
  await call('ec2', 'TerminateInstances', { InstanceIds })
  const codes = { up: 'cluster-lost', verify: 'cluster-missing', down: 'cluster-protected' }
  for (const [command, code] of Object.entries(codes))
    await refused(`${command} shop`, code, /down\s+shop\s+--protect=false/)
  await ok('down shop --protect=false')
  expect(names()).toEqual([])
})

test('a shutdown only stops a protected machine, and up starts it again', async () => {
  const played = await withStack()
  const { ok, actAs, account, wait, world } = played
  actAs(MAIN)
  await ok(`up shop ${SINGLE} --protect`)
  const id = serverOf(played)
  await account.power.hypervisor.stop(id, { force: false })
  account.power.shutDown(id)
  await wait('1d')
  expect(world.instances.get(id)?.state).toBe('stopped')
  expect((await ok('up shop')).text).toMatch(/shop-server-1 was stopped: starting it/)

  await setLock(played, id, false)
  await ok('scale shop --agents 1')
  expect(inEc2(played)).toEqual(['stop, locked', 'stop, locked'])
  await ok('down shop --protect=false')
  expect(inEc2(played)).toEqual([])
})

test('a user’s own termination protection stays, and a spot instance is named', async () => {
  const played = await running(`${ONE} --agent-capacity-type spot`)
  await setLock(played, serverOf(played), true)
  expect((await played.ok('up shop --protect')).text).toMatch(/can’t protect spot instances.* shop-agent-1/)
  expect(new Set(inEc2(played))).toEqual(new Set(['stop, locked', 'terminate']))
  await played.ok('up shop --protect=false --ttl 4h')
  expect(new Set(inEc2(played))).toEqual(new Set(['terminate, locked', 'terminate']))
})

test('protect fails with a role that can’t protect, and locks nothing that it can’t unlock', async () => {
  const played = await withOldRole()
  const { ok, actAs } = played
  actAs('old')
  await ok(`up shop ${SINGLE}`)
  expect(await played.run('up shop --agents 1 --protect')).toFailWith(
    'protection-refused',
    'a shutdown still deletes shop-server-1, and there is no termination protection for shop-server-1, shop-agent-1',
    /deploy the stack again.*protect\.json/,
  )
  expect(inEc2(played)).toEqual(['terminate', 'stop'])
  await ok('down shop --protect=false')
  expect(inEc2(played)).toEqual([])
})

test('a role that can’t lift the protection deletes nothing until the user has', async () => {
  const played = await withOldRole()
  const { ok, refused, run, actAs, machines } = played
  await ok(`up shop ${THREE} --protect`)
  actAs('old')
  const { text, calls } = await run('down shop --protect=false')
  expect(text).toMatch(/for id in( i-\w+){3}; do aws ec2 .* --no-disable-api-termination; done/)
  expect(calls.filter((call) => /^Delete(?!Parameter)/.test(call))).toEqual([])
  expect((await ok('up shop --protect=false --ttl 1h')).text).toMatch(/in EC2 was not lifted/)
  await refused('scale shop --agents 1', 'removal-blocked', 'protected')
  for (const { instanceId } of machines()) await setLock(played, instanceId, false)
  await ok('down shop')
  expect(inEc2(played)).toEqual([])
})

test('scale lifts a protection that has outlived the setting', async () => {
  const played = await withOldRole()
  const { ok, actAs } = played
  await ok(`up shop ${THREE} --protect`)
  actAs('old')
  await ok('up shop --protect=false --ttl 1h')
  actAs(MAIN)
  await ok('scale shop --agents 1')
  expect(inEc2(played)).toEqual(['terminate', 'terminate'])
})

test('a sweep lifts a protection that has outlived the setting', async () => {
  const played = await withOldRole()
  const { ok, actAs, wait } = played
  await ok(`up shop ${ONE} --protect`)
  actAs('old')
  await ok('up shop --protect=false --ttl 1h')
  actAs(MAIN)
  await wait('2h')
  expect(inEc2(played)).toEqual(['stop, locked', 'stop, locked'])
  await ok('sweep')
  expect(inEc2(played)).toEqual([])
})

test('if EC2 can’t protect one machine, the others are protected, and the run fails', async () => {
  const played = await running()
  const isServer = ({ InstanceId }) => InstanceId === serverOf(played)
  played.fail('ec2', 'ModifyInstanceAttribute', 'UnsupportedOperation', isServer)
  expect(await played.run('up shop --protect')).toFailWith(
    'protection-refused',
    'shop-server-1',
    'EC2 refused',
  )
  expect(new Set(inEc2(played))).toEqual(new Set(['terminate', 'stop, locked']))
  played.fail('ec2', 'ModifyInstanceAttribute', 'Blocked')
  await played.refused('up shop', 'aws-refused')
})
