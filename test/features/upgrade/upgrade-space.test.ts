import { expect, test } from '@jest/globals'
import { running } from '../../operations/running.ts'
import { nodeName } from '../../simulator/nodes/machine.ts'

test('a node without room for the release stops an upgrade before any change, but not a restart', async () => {
  const { account, ok, run } = await running(
    '--servers 1 --agents 3 --balancer none --rke2-version v1.35.4+rke2r1',
  )
  account.scripts['check-space'] = ({ machine }) => ({
    release: 1e9,
    disks: [
      { path: '/data', free: /agent-[23]/.test(nodeName(machine)) ? 8.4e9 : 8.6e9, size: 30e9 },
      { path: '/var/lib', free: /server/.test(nodeName(machine)) ? 0.9e9 : 1.1e9, size: 30e9 },
    ],
  })
  for (const flag of ['', '--dry-run']) {
    const result = await run(`upgrade shop --rke2-version v1.36.6+rke2r1 ${flag}`)
    expect(result).toFailWith('disk-full', /shop-agent-2.*3: \/data .*8.4 GB.*8.5 GB/)
    expect(result).toFailWith('disk-full', /shop-server-1: \/var\/lib .*0.9 GB/)
    expect(result.text).not.toContain('shop-agent-1')
    expect(result.calls.join()).not.toMatch(/save-snapshot|chart-policy|download-rke2|upgrade-rke2/)
  }
  await ok('upgrade shop --restart')
})
