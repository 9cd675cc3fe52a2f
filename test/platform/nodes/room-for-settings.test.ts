import { expect, test } from '@jest/globals'
import { clusterScript } from '../../../src/actions/verify-ha/checks/probes/cluster-script.ts'
import { excessBytes } from '../../../src/platform/nodes/script.ts'
import { startFirstServer } from '../../../src/platform/nodes/scripts.ts'

// Scripts share a command with the user's settings, so a longer script would refuse settings that have worked.

const node = { instanceId: '', name: '', privateIp: '' }

test.each([
  [
    'start-first-server',
    19_722,
    startFirstServer({ node, config: '', tokenParameter: '', ciliumManifest: '' }),
  ],
  ['check-cluster', 20_976, clusterScript([])],
])('%s leaves at least %i bytes for settings', (_, bytes, script) => {
  expect(-excessBytes(script)).toBeGreaterThanOrEqual(bytes)
})
