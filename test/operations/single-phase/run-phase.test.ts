import { expect, test } from '@jest/globals'
import { invite } from '../../../src/features/own-machines/invite.ts'
import { operate } from '../../../src/operations/operate.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { stepIo } from '../step-io.ts'

test.each([
  [{}, 1],
  [{ 'tailscale-key': '/edge/key' }, 0],
])('an invitation to the edge with %j says %d times that machines need a key', async (more, times) => {
  await fakeCluster()
  const { io, lines } = stepIo()
  await operate(invite, { given: { 'cluster-name': 'shops', topology: 'edge', ...more } }, io)
  expect(lines.filter((line) => /^warning .*need an auth key/.test(line))).toHaveLength(times)
})
