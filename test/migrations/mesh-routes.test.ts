import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

test('upgrade gives every node of an edge cluster its routing rules, even without a new version', async () => {
  const { ok, account } = await start({ from: 'c687163b-edge' })
  const routed = {}
  account.scripts['route-mesh'] = ({ machine, settings }) => {
    routed[machine.hostname] = settings.CLUSTER_CIDR
    return {}
  }
  await ok('upgrade shop --dry-run')
  expect(routed).toEqual({})
  await ok('upgrade shop')
  expect(routed).toEqual({ 'server-1': '10.60.0.0/16', 'agent-1': '10.60.0.0/16' })
})
