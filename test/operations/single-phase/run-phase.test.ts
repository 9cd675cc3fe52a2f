import { expect, test } from '@jest/globals'
import { operate } from '../../../src/operations/frame/operate.ts'
import { singlePhases } from '../../../src/operations/single-phase/single-phase.ts'
import { recordedCluster } from '../../simulator/recorded-cluster.ts'
import { stepKit } from '../step-kit.ts'

test.each([
  [{}, 1],
  [{ 'tailscale-key': '/edge/key' }, 0],
])('an invitation to the edge with %j says %d times that machines need a key', async (more, times) => {
  await recordedCluster()
  const { kit, lines } = stepKit()
  await operate(
    singlePhases['invite-machines'],
    { given: { 'cluster-name': 'shops', topology: 'edge', ...more } },
    kit,
  )
  expect(lines.filter((line) => /^warning .*need an auth key/.test(line))).toHaveLength(times)
})
