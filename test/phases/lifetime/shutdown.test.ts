import { expect, test } from '@jest/globals'
import { ONE, running, type start, usePolicies } from '../../operations/running.ts'

type Played = Awaited<ReturnType<typeof start>>

/** Shuts the agent down. @returns its state afterwards; undefined if it is gone */
async function shutDownAgent({ shutDown, machines }: Played) {
  await shutDown('shop-agent-1')
  return machines().find(({ name }) => name === 'shop-agent-1')?.state
}

test.each([
  ['1d', undefined],
  ['25h', 'stopped'],
])('with a ttl of %s, a machine that shuts down is %s', async (ttl, state) => {
  expect(await shutDownAgent(await running(`${ONE} --ttl ${ttl}`))).toBe(state)
})

test('errors name the command that starts a stopped machine, and it comes back with its disk', async () => {
  const { shutDown, run, ok, refused, machines } = await running(`${ONE} --ttl 25h`)
  const before = machines().map(({ instanceId }) => instanceId)
  await shutDown('shop-server-1')
  const advice = /Start shop-server-1: run\s+rke2-action\s+up\s+shop/
  expect((await run('verify shop')).text).toMatch(advice)
  await refused('upgrade shop --restart', 'machine-stopped', advice)
  await ok('up shop')
  expect(machines().map(({ instanceId }) => instanceId)).toEqual(before)
})

test('a short cluster that is extended keeps its disks, also on its last day', async () => {
  const played = await running(`${ONE} --ttl 1d`)
  await played.ok('up shop --ttl 3d')
  await played.wait('60h')
  await played.ok('up shop')
  expect(await shutDownAgent(played)).toBe('stopped')
})

test('a sweep lets a held cluster keep its disks', async () => {
  const played = await running(`${ONE} --ttl 1d`)
  const Tags = [{ Key: 'rke2-action:hold-until', Value: '2999-01-01' }]
  await played.call('ec2', 'CreateTags', { Resources: [played.machines()[0].instanceId], Tags })
  usePolicies(played, ['sweep'])
  await played.ok('sweep')
  expect(await shutDownAgent(played)).toBe('stopped')
})

test('at expiry the machines stop by themselves, and a sweep deletes their disks', async () => {
  const { wait, ok, machines, world } = await running(`${ONE} --ttl 25h`)
  await wait('26h')
  expect(machines().map(({ state }) => state)).toEqual(['stopped', 'stopped'])
  await ok('sweep')
  expect(world.volumes.size).toBe(0)
})

test('a role that may not change the machines extends the cluster and repairs it, but the run fails', async () => {
  const played = await running(`${ONE} --ttl 1d`)
  await played.lose('shop-agent-1')
  usePolicies(played, ['deploy'])
  expect(await played.run('up shop --ttl 30d')).toFailWith(
    'protection-refused',
    'a shutdown still deletes shop-server-1',
    'deploy the stack again',
  )
  expect(played.daysLeft()).toEqual([30, 30])
  usePolicies(played, ['deploy', 'protect'])
  await played.ok('up shop')
})

test('up brings back a cluster whose machines have stopped at its expiry', async () => {
  const { wait, ok, machines } = await running(`${ONE} --ttl 25h`)
  await wait('3d')
  await ok('up shop --ttl 2d')
  await wait('1d')
  expect(machines().map(({ state }) => state)).toEqual(['running', 'running'])
})
