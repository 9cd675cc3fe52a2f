import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

test('new machines of a cluster with one role get that role, and down deletes it', async () => {
  const { ok, world, machines } = await start({ from: '2e1b13ca-small' })
  await ok('scale shop --agents 2')
  const profiles = machines().map(({ instanceId }) => world.instances.get(instanceId)?.profileName)
  expect(profiles).toEqual(Array(3).fill('rke2-shop-eu-west-1'))
  await ok('down shop')
  expect([...world.roles.keys(), ...world.profiles.keys()]).toEqual([])
})
