import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

const FROM = { from: '2e1b13ca-rewritten' }

test.each([
  ['up shop', 'modprobe nfs\n'],
  ['up shop --node-setup none', ''],
])('a dropped setting after "%s" is %j', async (line, expected) => {
  const { ok, account } = await start(FROM)
  account.scripts['node-setup'] = () => ({ state: 'too-late' })
  await ok(line)
  await ok('up shop')
  expect(JSON.parse(account.readParameter('/rke2-action/settings.shop/1'))['node-setup']).toBe(expected)
})

test('down deletes the copy of the settings', async () => {
  const { ok, world } = await start(FROM)
  await ok('down shop')
  expect([...world.parameters.keys()]).toEqual([])
})
