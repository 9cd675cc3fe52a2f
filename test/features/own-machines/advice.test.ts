import { expect, test } from '@jest/globals'
import { firewalls } from '../../../src/actions/verify-ha/checks/connections/pod-network.ts'
import { adviseFor } from '../../../src/platform/machines/find-machines.ts'
import { scriptFailure } from '../../simulator/nodes/script.ts'
import { invited, SIZE } from './invited.ts'

test('a machine that is no node yet gets advice without a setting of EC2', async () => {
  const { account, run } = await invited(`--machines own ${SIZE}`, ['server-1'])
  account.scripts['check-machine'] = () => {
    throw scriptFailure('no space left on device')
  }
  const { text } = await run(`up site --machines own ${SIZE}`)
  expect(text).toContain('enlarge that disk')
  expect(text).not.toContain('volume-size')
})

test('a later command finds out whose machines they are', async () => {
  const { account, ok, run } = await invited(`--machines own ${SIZE}`, ['server-1'])
  await ok(`up site --machines own ${SIZE} --checks api`)
  account.scripts['upgrade-rke2'] = () => {
    throw scriptFailure('no space left on device')
  }
  expect((await run('upgrade site --restart')).text).toContain('enlarge that disk')
})

test.each([
  [{ instanceId: 'i-1' }, /^their security groups/],
  [{ instanceId: 'mi-1' }, /^their own firewalls/],
  [{ instanceId: 'mi-1', mesh: 'tailscale' }, /^the access rules of their tailnet/],
])('the firewalls of %j', (machine, expected) => {
  adviseFor([machine])
  expect(firewalls()).toMatch(expected)
})
